/**
 * Which errors a real server could raise for a request. In doubt there are none: a service need not
 * handle what cannot happen.
 */
import { accessOf } from '../../wire/access.ts';
import { type Dialect, keywords, sqlTokens } from '../../wire/tokens.ts';
import type { ErrorCode } from '../../../network/wire/error-messages.ts';
import type { OpenExchange } from '../../../network/wire/policy.ts';

/** What the statements of one connection have shown. A default of the server is not visible. */
export class SqlState {
  #sessionLevel: string | undefined;
  #level: string | undefined;
  #hasWritten = false;
  /** Temporary and locked tables have no conflicts, and ROLLBACK does not end XA transactions. */
  #isExempt = false;

  /** Called for each statement, before `conflictsOf`. */
  follow(request: OpenExchange, dialect: Dialect): void {
    const { text } = request.exchange;
    if (!request.isInTransaction) {
      this.#level = this.#sessionLevel;
      this.#hasWritten = false;
    }
    if (this.#level === 'SERIALIZABLE') this.#hasWritten ||= request.access.writes.length > 0;
    if (!/isolation|\b(DISCARD|RESET|XA|LOCK|TEMP|TEMPORARY)\b/i.test(text)) return;
    for (const words of wordsOf(text, dialect)) {
      this.#isExempt ||= /^(XA|LOCK|CREATE (\w+ )?TEMP(ORARY)?) /.test(words);
      if (!/^(BEGIN|START|SET) .*ISOLATION|^(DISCARD|RESET) /.test(words)) continue;
      const level = /SERIALIZABLE|REPEATABLE READ/.exec(words)?.[0];
      if (!/CHARACTERISTICS|DEFAULT_|^(DISCARD|RESET) /.test(words)) this.#level = level;
      // A rollback would undo the setting.
      else this.#sessionLevel = request.isInTransaction ? undefined : level;
    }
  }

  conflictsOf({ exchange: { text }, access }: OpenExchange, dialect: Dialect): ErrorCode[] {
    if (this.#isExempt) return [];
    const [words = ''] = wordsOf(text, dialect);
    const isSerializable = dialect === 'postgresql' && this.#level === 'SERIALIZABLE';
    if (/^(COMMIT|END)( WORK| TRANSACTION)?$/.test(words))
      return isSerializable && this.#hasWritten && access.kind === 'commit' ? ['40001'] : [];
    if (!rowAccessOf(text, dialect) || /\b(SKIP LOCKED|NOWAIT)\b/.test(words)) return [];
    if (dialect === 'mysql') return ['1213'];
    const mayBeStale = this.#level !== undefined && /\b(UPDATE|DELETE|SHARE)\b/.test(words);
    return isSerializable || mayBeStale ? ['40001', '40P01'] : ['40P01'];
  }
}

/** The error with which a replica refuses the request, if it does. */
export function readOnlyErrorOf(request: OpenExchange): ErrorCode | undefined {
  const { protocol, text } = request.exchange;
  if (protocol === 'postgresql') return rowAccessOf(text, protocol) && '25006';
  if (protocol === 'mysql') return rowAccessOf(text, protocol) === 'write' ? '1290' : undefined;
  const isWrite = protocol === 'redis' && request.access.kind === 'write';
  return isWrite && !/^S?PUBLISH /.test(text) ? 'READONLY' : undefined;
}

/** Whether it asks if the server is a replica, as a pool's health check may. */
export const asksForRole = ({ exchange: { protocol, text } }: OpenExchange): boolean =>
  protocol === 'redis' ? /^(ROLE|INFO( '?replication'?)?)$/i.test(text) : sqlRole.test(text);

const sqlRole =
  /pg_is_in_recovery|in_hot_standby|(SHOW\s+|setting\(')transaction_read_only|(@@(global\.)?|LIKE\s+'%?)(innodb_|super_)?read_only/i;

/** Each statement in upper case, without comments. Only `SET` keeps its strings. */
function wordsOf(sql: string, dialect: Dialect): string[] {
  const tokens = sqlTokens(sql, dialect);
  const keepsStrings = tokens[0]?.key === 'SET';
  const words = tokens.map(({ key, text }) => key || (keepsStrings ? text.toUpperCase() : '?'));
  return words.join(' ').split(/ ; ?/);
}

const rowVerbs = keywords('INSERT UPDATE DELETE MERGE REPLACE WITH SELECT');

/** Only the first statement of a text can fail without the others having run. */
function rowAccessOf(sql: string, dialect: Dialect): 'write' | 'lock' | undefined {
  const tokens = sqlTokens(sql, dialect);
  if (!rowVerbs.has(tokens[0]?.key)) return undefined;
  const first = sql.slice(0, tokens.find(({ key }) => key === ';')?.start);
  const { reads, writes } = accessOf(dialect, first);
  if (writes.length > 0 && tokens[0]!.key !== 'SELECT') return 'write';
  const locks = / (FOR|IN) (NO )?(KEY )?(UPDATE|SHARE)\b/.test(wordsOf(sql, dialect)[0]!);
  return locks && reads.length > 0 ? 'lock' : undefined;
}
