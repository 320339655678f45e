/**
 * Helps the SQL protocols decide which errors a real server could return for a statement, so that
 * dsp injects only those. In doubt no error is offered, because a service need not handle an error
 * that cannot happen. A conflict is an error that a concurrent transaction causes, such as a
 * deadlock.
 */
import { cachedSqlAccess } from '../../../sql/access.ts';
import { type Dialect, keywords, memoizeSql, sqlTokens } from '../../../sql/tokens.ts';
import type { ClassifiedRequest, ConflictTracker, ServerErrorCode } from '../protocol.ts';
import { SqlWords, statementWords } from '../../../sql/words.ts';

/** One database's rule for which conflicts are possible for a request. */
type ConflictRule = (request: ClassifiedRequest, session: SqlSession) => ServerErrorCode[];

/** Tracks the isolation level that a connection sets. The server's default is not visible. */
export class SqlSession implements ConflictTracker {
  /** The current transaction's level, if it is `REPEATABLE READ` or `SERIALIZABLE`. */
  isolation: string | undefined;
  /** Whether the current transaction has written. Tracked only if it is serializable. */
  hasWritten = false;
  readonly #dialect: Dialect;
  readonly #rule: ConflictRule;
  /** The level with which the connection's next transaction starts, in the form of `isolation`. */
  #defaultIsolation: string | undefined;
  /**
   * Set for good once the connection uses temporary tables, LOCK or XA, after which no conflict is
   * offered. Temporary and locked tables have no conflicts, and ROLLBACK does not end XA
   * transactions.
   */
  #isExempt = false;

  constructor(dialect: Dialect, rule: ConflictRule) {
    this.#dialect = dialect;
    this.#rule = rule;
  }

  /** Updates the state from the connection's next request. */
  follow(request: ClassifiedRequest): void {
    const { text } = request.exchange;
    if (!request.isInTransaction) {
      this.isolation = this.#defaultIsolation;
      this.hasWritten = false;
    }
    if (this.isolation === 'SERIALIZABLE') this.hasWritten ||= request.access.writes.length > 0;
    // Skip tokenising unless the text could change the isolation level or the exemption.
    if (!/isolation|\b(DISCARD|RESET|XA|LOCK|TEMP|TEMPORARY)\b/i.test(text)) return;
    for (const words of statementWords(text, this.#dialect)) {
      this.#isExempt ||= /^(XA|LOCK|CREATE (\w+ )?TEMP(ORARY)?) /.test(words);
      // Only statements that set or reset an isolation level matter from here on.
      if (!/^(BEGIN|START|SET) .*ISOLATION|^(DISCARD|RESET) /.test(words)) continue;
      const level = /SERIALIZABLE|REPEATABLE READ/.exec(words)?.[0];
      const setsDefault = /CHARACTERISTICS|DEFAULT_|^(DISCARD|RESET) /.test(words);
      // A default that is set inside a transaction is uncertain, since a rollback would undo it.
      if (setsDefault) this.#defaultIsolation = request.isInTransaction ? undefined : level;
      else this.isolation = level;
    }
  }

  conflictsOf(request: ClassifiedRequest): ServerErrorCode[] {
    return this.#isExempt ? [] : this.#rule(request, this);
  }
}

/** Whether the request is a plain query, which a timeout or an operator could cancel. */
export const isCancellableRead = (
  { exchange, access }: ClassifiedRequest,
  dialect: Dialect,
): boolean =>
  access.transaction === undefined &&
  access.kind === 'read' &&
  new SqlWords(exchange.text, dialect).startsWith('SELECT', 'WITH');

/** Whether the first statement may wait for row locks, and so could be a deadlock's victim. */
export const mayWaitForRows = (sql: string, dialect: Dialect): boolean =>
  rowAccessOf(sql, dialect) !== undefined &&
  !/\b(SKIP LOCKED|NOWAIT)\b/.test(statementWords(sql, dialect)[0]!);

/** Matches the ways to ask PostgreSQL or MySQL whether it is a read-only replica. */
const roleQuery =
  /pg_is_in_recovery|in_hot_standby|(SHOW\s+|setting\(')transaction_read_only|(@@(global\.)?|LIKE\s+'%?)(innodb_|super_)?read_only/i;

export const asksForSqlRole = (sql: string): boolean => roleQuery.test(sql);

const rowVerbs = keywords('INSERT UPDATE DELETE MERGE REPLACE WITH SELECT');

/**
 * Says whether the first statement writes or locks rows. Later statements are ignored, because they
 * cannot fail unless the first one has run.
 */
export const rowAccessOf = (sql: string, dialect: Dialect): 'write' | 'lock' | undefined =>
  cachedRowAccess(sql, dialect) ?? undefined;

/** The cache would not keep an undefined. */
const cachedRowAccess = memoizeSql((sql, dialect): 'write' | 'lock' | null => {
  const tokens = sqlTokens(sql, dialect);
  if (!rowVerbs.has(tokens[0]?.key)) return null;
  const first = sql.slice(0, tokens.find(({ key }) => key === ';')?.start);
  const { reads, writes } = cachedSqlAccess(first, dialect);
  if (writes.length > 0 && tokens[0]!.key !== 'SELECT') return 'write';
  // FOR UPDATE, FOR NO KEY UPDATE, FOR SHARE, FOR KEY SHARE, or MySQL's IN SHARE MODE.
  const locks = / (FOR|IN) (NO )?(KEY )?(UPDATE|SHARE)\b/.test(statementWords(sql, dialect)[0]!);
  return locks && reads.length > 0 ? 'lock' : null;
});
