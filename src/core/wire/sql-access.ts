/** Classifies SQL: which tables a statement reads and writes, and what it does to a transaction. */
import { endOf, listAt, nameOf, tablesIn, verbs } from './tables.ts';
import { splitTags } from './tags.ts';
import { type Dialect, keywords, memoizeSql, sqlTokens, type Token } from './tokens.ts';

export interface Access {
  /** For several statements, the strongest kind. `session` covers a login, `SET` and `PING`. */
  readonly kind: 'read' | 'write' | 'begin' | 'commit' | 'rollback' | 'session' | 'other';
  /** The state of the transaction afterwards, if the request decides it. */
  readonly transaction?: 'open' | 'closed';
  /** Tables without schema and quotes, Redis keys, or the path of an HTTP request. */
  readonly reads: readonly string[];
  readonly writes: readonly string[];
  /** The columns that an `UPDATE` assigns. */
  readonly assigns?: readonly string[];
  /**
   * Set if it takes or releases a lock explicitly: `FOR UPDATE`, `LOCK TABLE`, an advisory lock.
   */
  readonly locks?: true;
}

/** The kinds, strongest first. */
const byEffect = ['write', 'commit', 'rollback', 'other', 'read', 'begin', 'session'] as const;

const memoizedAccess = memoizeSql(sqlAccess);

/**
 * Classifies SQL, with a cache. Comments around the statement (tags) differ for each action, so
 * they are removed before the look-up.
 */
export const cachedSqlAccess = (sql: string, dialect: Dialect): Access =>
  memoizedAccess(splitTags(sql)[1], dialect);

function sqlAccess(sql: string, dialect: Dialect): Access {
  const statements: Token[][] = [[]];
  for (const token of sqlTokens(sql, dialect))
    if (token.key === ';') statements.push([]);
    else statements.at(-1)!.push(token);
  const all = statements.filter((tokens) => tokens.length > 0).map(statementAccess);
  if (all.length === 1) return all[0]!;
  const { transaction } = all.findLast((each) => each.transaction) ?? {};
  const assigns = unique(all.flatMap((each) => each.assigns ?? []));
  return {
    kind: byEffect.find((kind) => all.some((each) => each.kind === kind)) ?? 'session',
    reads: unique(all.flatMap((each) => each.reads)),
    writes: unique(all.flatMap((each) => each.writes)),
    ...(transaction && { transaction }),
    ...(assigns.length > 0 && { assigns }),
    ...(all.some((each) => each.locks) && { locks: true }),
  };
}

const unique = (names: readonly string[]): string[] => [...new Set(names)];

/** Classifies statements that touch no table by their first words. The first match wins. */
const controls: readonly (readonly [RegExp, Access['kind'], Access['transaction']?])[] = [
  [/^BEGIN NOT ATOMIC/, 'write'],
  [/^(BEGIN|START TRANSACTION|XA (START|BEGIN))\b/, 'begin', 'open'],
  // This is how JDBC begins a transaction in MySQL.
  [/^SET .*AUTOCOMMIT = (0|OFF|FALSE)/, 'begin', 'open'],
  [/^SET .*AUTOCOMMIT =/, 'session', 'closed'],
  [/^ROLLBACK (\w+ )?TO\b/, 'other'],
  [/^(COMMIT|END) .*AND CHAIN/, 'commit', 'open'],
  [/^(ROLLBACK|ABORT) .*AND CHAIN/, 'rollback', 'open'],
  [/^((XA )?COMMIT|END|PREPARE TRANSACTION)\b/, 'commit', 'closed'],
  [/^((XA )?ROLLBACK|ABORT)\b/, 'rollback', 'closed'],
  [/^(SET|RESET|SHOW|USE|DISCARD|(UN)?LISTEN|LOGIN|PING|QUIT)\b/, 'session'],
  [/^(SAVEPOINT|RELEASE|PREPARE|DEALLOCATE|CLOSE|DESC|DESCRIBE)\b/, 'session'],
  [/^EXPLAIN(?!.* ANALYZE)/, 'session'],
];

const readKeywords = keywords('SELECT WITH VALUES TABLE FETCH DECLARE EXPLAIN COPY (');
/** The first words of writes. A procedure's effect is unknown, so calling one counts as a write. */
const writeKeywords = verbs.union(
  keywords('CALL DO EXECUTE NOTIFY LOAD CREATE ALTER DROP RENAME REFRESH GRANT REVOKE'),
);
const lockFunction = /^(PG_(TRY_)?ADVISORY_\w+|(GET|RELEASE)_LOCK)$/;
const writeFunctions = keywords('NEXTVAL SETVAL PG_NOTIFY');
/** Functions that match this or are in `harmlessFunctions` do not write. Any other function may. */
const builtInFunction =
  /^((PG|CURRENT|JSONB?|TO|TXID|GEN|GENERATE|DATE|ARRAY|UTC)_\w+|\w+_TIMESTAMP|SET_CONFIG|CONVERT_TZ)$/;
const harmlessFunctions =
  keywords(`NOW VERSION DATABASE SCHEMA USER LAST_INSERT_ID LASTVAL CURRVAL ROW_COUNT
  FOUND_ROWS CONNECTION_ID SLEEP EXISTS NOT CAST COALESCE COUNT SUM MIN MAX CONCAT EXTRACT UNNEST
  RANDOM RAND UUID LOWER UPPER LENGTH REPEAT REPLACE MD5 TIMEDIFF ARRAY ROW IF`);

function statementAccess(tokens: readonly Token[]): Access {
  const first = tokens[0]!.key;
  // MariaDB's `SET STATEMENT … FOR statement` is classified by its inner statement.
  if (first === 'SET' && tokens[1]?.key === 'STATEMENT') {
    const inner = tokens.slice(endOf(tokens, 0, keywords('FOR')) + 1);
    if (inner[0] && inner[0].key !== 'SET') return statementAccess(inner);
  }
  if (first !== 'SELECT' && !writeKeywords.has(first)) {
    const head = tokens.slice(0, 9).map(({ key, text }) => key || text.slice(0, 1));
    const [, kind, transaction] = controls.find(([words]) => words.test(head.join(' '))) ?? [];
    if (kind) return { kind, reads: [], writes: [], ...(transaction && { transaction }) };
  }
  const { temporary, targets, locks, callsWriter, callsUnknown } = scan(tokens);
  const assigns = targets.map(({ column }) => column);
  const uses = tablesIn(tokens);
  const isImport = first === 'COPY' && endOf(tokens, 0, keywords('FROM')) < tokens.length;
  const reads: string[] = [];
  const writes: string[] = [];
  // Sort the tables into written and read. A DELETE may name its table by an alias.
  for (const { name, alias = name, clause } of uses)
    if (clause === 'DELETE') writes.push(uses.find((use) => use.alias === name)?.name ?? name);
    else if (verbs.has(clause) || clause === 'INTO' || isImport) writes.push(name);
    else if (clause === 'TABLE' && writeKeywords.has(first)) writes.push(name);
    else if (targets.some(({ table }) => table === alias)) writes.push(name);
    else if (!temporary.has(name)) reads.push(name);
  // `SELECT transfer(1, 2)` is how PostgreSQL's functions are called.
  const isWrite =
    writes.length > 0 ||
    writeKeywords.has(first) ||
    callsWriter ||
    (callsUnknown && uses.length === 0);
  return {
    kind: isWrite ? 'write' : readKeywords.has(first) ? 'read' : 'other',
    reads: unique(reads),
    writes: unique(writes),
    ...(assigns.length > 0 && { assigns: unique(assigns) }),
    ...((locks || first === 'LOCK' || first === 'UNLOCK') && { locks: true }),
  };
}

/** A column that a statement assigns. */
interface Target {
  readonly table: string | undefined;
  readonly column: string;
}

interface Scanned {
  /** The names that `WITH` defines. */
  readonly temporary: ReadonlySet<string>;
  readonly targets: readonly Target[];
  /** Whether it has a locking clause such as `FOR UPDATE`, or calls a lock function. */
  readonly locks: boolean;
  /** Whether it calls one of `writeFunctions`. */
  readonly callsWriter: boolean;
  /** Whether it selects from a function that is not known to be harmless. */
  readonly callsUnknown: boolean;
}

/** Collects, in one pass, the facts about a statement that its table names do not show. */
function scan(tokens: readonly Token[]): Scanned {
  const temporary = new Set<string>();
  const targets = [] as Target[];
  let locks = false;
  let callsWriter = false;
  let callsUnknown = false;
  let isUpdate = false;
  for (let i = 0; i < tokens.length; i++) {
    const { key, kind } = tokens[i]!;
    if (kind !== 'word' && kind !== 'name') continue;
    const before = tokens[i - 1]?.key;
    const after = tokens[i + 1]?.key ?? '';
    isUpdate ||= key === 'UPDATE';
    // In order: the names that WITH defines, the assignments of `UPDATE … SET` or `ON DUPLICATE KEY
    // UPDATE`, locking clauses, and function calls.
    if (key === 'WITH')
      for (const [one, two] of listAt(tokens, i + (after === 'RECURSIVE' ? 2 : 1)))
        temporary.add(one && two ? nameOf(one.key === ',' ? two : one) : '');
    else if (key === 'SET' ? isUpdate : key === 'UPDATE' && tokens[i - 2]?.key === 'DUPLICATE')
      for (const item of listAt(tokens, i + 1)) targets.push(...assignedColumns(item));
    else if (key === 'FOR' || key === 'IN') locks ||= /^(UPDATE|SHARE|NO|KEY)$/.test(after);
    else if (after !== '(') continue;
    else if (lockFunction.test(key)) locks = true;
    else if (writeFunctions.has(key)) callsWriter = true;
    else if (before === 'SELECT' || before === 'FROM' || before === '.')
      callsUnknown ||= !builtInFunction.test(key) && !harmlessFunctions.has(key);
  }
  return { temporary, targets, locks, callsWriter, callsUnknown };
}

/** The columns of `t.a = 1` or `(a, b) = (1, 2)`. */
function assignedColumns(item: readonly Token[]): Target[] {
  const end = item.findIndex(({ key }) => key === '=' || key === '[');
  const table = end > 2 && item[end - 2]!.key === '.' ? nameOf(item[end - 3]!) : undefined;
  return item
    .filter(({ kind }, i) => i < end && kind !== 'sign' && item[i + 1]!.key !== '.')
    .map((token) => ({ table, column: nameOf(token) }));
}
