/** The errors that dsp injects into PostgreSQL statements, and when each one is possible. */
import { errorMarker } from '../common/error-marker.ts';
import {
  asksForSqlRole,
  isCancellableRead,
  mayWaitForRows,
  rowAccessOf,
  SqlSession,
} from '../common/sql-errors.ts';
import type {
  ClassifiedRequest,
  ServerErrorCode,
  ErrorReply,
  ProtocolErrors,
} from '../protocol.ts';
import { postgresDialect } from '../../../sql/postgres-dialect.ts';
import { SqlWords, statementWords } from '../../../sql/words.ts';

const serializationFailure = '40001';
const deadlock = '40P01';
const readOnly = '25006';
const lockTimeout = '55P03';
const cancelled = '57014';

const messages: Readonly<Record<ServerErrorCode, string>> = {
  [serializationFailure]: 'could not serialize access due to concurrent update',
  [deadlock]: 'deadlock detected',
  [readOnly]: 'cannot execute this statement in a read-only transaction',
  [cancelled]: 'canceling statement due to statement timeout',
};

export const postgresErrors: ProtocolErrors = {
  encode,
  timeouts: [lockTimeout, cancelled],
  outagesOf: (request) => (isCancellableRead(request, postgresDialect) ? [cancelled] : []),
  trackConflicts: () => new SqlSession(postgresDialect, conflictsOf),
  readOnlyErrorOf: ({ exchange }) => rowAccessOf(exchange.text, postgresDialect) && readOnly,
  asksForRole: asksForSqlRole,
};

/**
 * The failing Query or Execute that the server gets in place of a failed statement. It makes the
 * server abort the transaction and skip the rest of a pipeline. Parse and Bind pass unchanged, so
 * the driver's statement cache stays correct.
 */
export function postgresSubstitute(isSimple: boolean, rollsBack: boolean): Buffer {
  if (isSimple) return frame('Q', `${rollsBack ? 'ROLLBACK; ' : ''}CLOSE "${errorMarker}"\0`);
  const execute = frame('E', `${errorMarker}\0\0\0\0\0`);
  return rollsBack ? Buffer.concat([frame('Q', 'ROLLBACK\0'), execute]) : execute;
}

function encode(code: ServerErrorCode, request: string): ErrorReply {
  const verb = new SqlWords(request, postgresDialect).firstOf(
    'INSERT',
    'UPDATE',
    'DELETE',
    'MERGE',
  );
  const template = messages[code]!;
  const message = code === readOnly && verb ? template.replace('this statement', verb) : template;
  // Each field starts with its type: S and V severity, C code, M message, D detail.
  const fields = `SERROR\0VERROR\0C${code}\0M${message}\0D${errorMarker}\0\0`;
  return { text: `${code}: ${message}`, bytes: frame('E', fields) };
}

/**
 * The errors that a concurrent transaction could cause. A plain COMMIT can fail only in a
 * serializable transaction that has written. A statement that waits for row locks can deadlock. It
 * can also fail to serialize: always under SERIALIZABLE, and under REPEATABLE READ if it changes or
 * locks existing rows, which may have changed since the snapshot.
 */
function conflictsOf(
  { exchange, access }: ClassifiedRequest,
  session: SqlSession,
): ServerErrorCode[] {
  const [words = ''] = statementWords(exchange.text, postgresDialect);
  const isSerializable = session.isolation === 'SERIALIZABLE';
  if (/^(COMMIT|END)( WORK| TRANSACTION)?$/.test(words)) {
    const mayFail = isSerializable && session.hasWritten && access.kind === 'commit';
    return mayFail ? [serializationFailure] : [];
  }
  if (!mayWaitForRows(exchange.text, postgresDialect)) return [];
  const mayBeStale = session.isolation !== undefined && /\b(UPDATE|DELETE|SHARE)\b/.test(words);
  return isSerializable || mayBeStale ? [serializationFailure, deadlock] : [deadlock];
}

/** Builds a message: its type, its length and its body. */
function frame(type: string, body: string): Buffer {
  const bytes = Buffer.from(`${type}\0\0\0\0${body}`);
  bytes.writeInt32BE(bytes.length - 1, 1);
  return bytes;
}
