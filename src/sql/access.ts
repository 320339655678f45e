/** Classifies SQL: which tables a statement reads and writes, and what it does to a transaction. */
import { isBuiltInSql } from './built-ins.ts';
import { endOf, listAt, nameOf, tablesIn, type TableUse, verbs } from './tables.ts';
import { splitTags } from './tags.ts';
import { type Dialect, keywords, memoizeSql, sqlTokens, type Token } from './tokens.ts';
import { assignmentsIn } from './assignments.ts';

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
  /** It calls a procedure or an unknown function, which may read and write any table. */
  readonly isOpaque?: true;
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
    ...(all.some((each) => each.isOpaque) && { isOpaque: true }),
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
const procedureKeywords = keywords('CALL DO EXECUTE');

function statementAccess(tokens: readonly Token[]): Access {
  const first = tokens[0]!.key;
  // MariaDB's `SET STATEMENT … FOR statement` is classified by its inner statement.
  if (first === 'SET' && tokens[1]?.key === 'STATEMENT') {
    const inner = tokens.slice(endOf(tokens, 0, keywords('FOR')) + 1);
    if (inner[0] && inner[0].key !== 'SET') return statementAccess(inner);
  }
  // MySQL's `SET @n := (SELECT …)` is a query that stores its result in a variable.
  const setsVariable = first === 'SET' && tokens[1]?.key === '@' && tokens[2]?.key !== '@';
  const isAssignedQuery = setsVariable && tokens.some(({ key }) => key === '(');
  if (first !== 'SELECT' && !writeKeywords.has(first) && !isAssignedQuery) {
    const head = tokens.slice(0, 9).map(({ key, text }) => key || text.slice(0, 1));
    const [, kind, transaction] = controls.find(([words]) => words.test(head.join(' '))) ?? [];
    if (kind) return { kind, reads: [], writes: [], ...(transaction && { transaction }) };
  }
  const uses = tablesIn(tokens);
  const { temporary, locks, callsWriter, callsUnknown } = scan(tokens, uses);
  const targets = assignmentsIn(tokens);
  const assigns = targets.map(({ column }) => column);
  const isImport = first === 'COPY' && endOf(tokens, 0, keywords('FROM')) < tokens.length;
  const reads: string[] = [];
  const writes: string[] = [];
  // Sort the tables into written and read. A DELETE may name its table by an alias.
  for (const { name, alias = name, clause, start } of uses)
    if (clause === 'DELETE') writes.push(uses.find((use) => use.alias === name)?.name ?? name);
    else if (verbs.has(clause) || clause === 'INTO' || isImport) writes.push(name);
    else if (clause === 'TABLE' && writeKeywords.has(first)) writes.push(name);
    else if (targets.some(({ table }) => table === alias)) writes.push(name);
    else if (tokens[start]!.start < (temporary.get(name) ?? Infinity)) reads.push(name);
  // `SELECT transfer(1, 2)` is how PostgreSQL's functions are called.
  const isWrite =
    writes.length > 0 ||
    writeKeywords.has(first) ||
    callsWriter ||
    (callsUnknown && reads.every((table) => table === 'dual'));
  return {
    kind: isWrite ? 'write' : readKeywords.has(first) || isAssignedQuery ? 'read' : 'other',
    reads: unique(reads),
    writes: unique(writes),
    ...(assigns.length > 0 && { assigns: unique(assigns) }),
    ...((locks || first === 'LOCK' || first === 'UNLOCK') && { locks: true }),
    ...((callsUnknown || procedureKeywords.has(first)) && { isOpaque: true }),
  };
}

interface Scanned {
  /** The names that `WITH` defines, each with the offset from which it hides a table's name. */
  readonly temporary: ReadonlyMap<string, number>;
  /** Whether it has a locking clause such as `FOR UPDATE`, or calls a lock function. */
  readonly locks: boolean;
  /** Whether it calls one of `writeFunctions`. */
  readonly callsWriter: boolean;
  /** Whether it calls a function that is not known to be harmless. */
  readonly callsUnknown: boolean;
}

/** Collects, in one pass, the facts about a statement that its table names do not show. */
function scan(tokens: readonly Token[], uses: readonly TableUse[]): Scanned {
  const temporary = new Map<string, number>();
  const tableEnds = new Set(uses.map(({ end }) => end));
  let locks = false;
  let callsWriter = false;
  let callsUnknown = false;
  for (let i = 0; i < tokens.length; i++) {
    const { key, kind } = tokens[i]!;
    if (kind !== 'word' && kind !== 'name') continue;
    const after = tokens[i + 1]?.key ?? '';
    // In order: the names that WITH defines, locking clauses, and function calls.
    if (key === 'WITH')
      for (const item of listAt(tokens, i + (after === 'RECURSIVE' ? 2 : 1))) {
        const name = item.find((token) => token.key !== ',');
        if (name) temporary.set(nameOf(name), after === 'RECURSIVE' ? 0 : definitionEnd(item));
      }
    else if (key === 'FOR' || key === 'IN') locks ||= /^(UPDATE|SHARE|NO|KEY)$/.test(after);
    else if (after !== '(') continue;
    else if (lockFunction.test(key)) locks = true;
    else if (writeFunctions.has(key)) callsWriter = true;
    // The parentheses after a table hold its columns.
    else if (!tableEnds.has(i + 1) && !temporary.has(nameOf(tokens[i]!)))
      callsUnknown ||= isUnknownCall(tokens, i);
  }
  return { temporary, locks, callsWriter, callsUnknown };
}

/** The offset of the `)` that ends `name AS (…)`. Up to there, the name still means a table. */
function definitionEnd(item: readonly Token[]): number {
  const asIndex = item.findIndex(({ key }) => key === 'AS');
  const open = item.findIndex(({ key }, i) => i > asIndex && key === '(');
  return item[endOf(item, open + 1)]?.start ?? 0;
}

/** What follows these is an alias or a type, as in `AS t(a, b)` and `::varchar(9)`. */
const beforeNonCall = keywords('AS ) :');

/** Whether the name at `index`, which stands before `(`, calls a function that is not built in. */
function isUnknownCall(tokens: readonly Token[], index: number): boolean {
  const before = tokens[index - 1]?.key;
  if (before === '.') return tokens[index - 2]?.key !== 'PG_CATALOG';
  return !beforeNonCall.has(before) && !isBuiltInSql(tokens[index]!.key);
}
