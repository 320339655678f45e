/** The errors that dsp injects into MySQL statements, and when each one is possible. */
import { errorMarker } from '../common/error-marker.ts';
import {
  asksForSqlRole,
  isCancellableRead,
  mayWaitForRows,
  rowAccessOf,
  SqlSession,
} from '../common/sql-errors.ts';
import type { ServerErrorCode, ErrorReply, ProtocolErrors } from '../protocol.ts';
import { mysqlDialect } from '../../../sql/mysql-dialect.ts';

const deadlock = '1213';
/** Unlike a deadlock, it rolls back only the statement, and leaves the transaction open. */
const lockTimeout = '1205';
const statementTimeouts = { mysql: '3024', mariadb: '1969' };
const readOnly = '1290';
const interrupted = '1317';

const messages: Readonly<Record<ServerErrorCode, string>> = {
  [deadlock]: 'Deadlock found when trying to get lock; try restarting transaction',
  [lockTimeout]: 'Lock wait timeout exceeded; try restarting transaction',
  [readOnly]:
    'The MySQL server is running with the --read-only option so it cannot execute this statement',
  [interrupted]: 'Query execution was interrupted',
};

const sqlStates: Readonly<Record<ServerErrorCode, string>> = {
  [deadlock]: '40001',
  [lockTimeout]: 'HY000',
  [readOnly]: 'HY000',
  [interrupted]: '70100',
};

export const mysqlErrors: ProtocolErrors = {
  encode,
  outagesOf: (request) => [
    ...(isCancellableRead(request, mysqlDialect) ? [interrupted] : []),
    ...(mayWaitForRows(request.exchange.text, mysqlDialect) ? [lockTimeout] : []),
  ],
  timeouts: [lockTimeout, ...Object.values(statementTimeouts)],
  trackConflicts: () =>
    new SqlSession(mysqlDialect, ({ exchange }) =>
      mayWaitForRows(exchange.text, mysqlDialect) ? [deadlock] : [],
    ),
  rollsBack: (error) => error.startsWith(deadlock),
  readOnlyErrorOf: ({ exchange }) =>
    rowAccessOf(exchange.text, mysqlDialect) === 'write' ? readOnly : undefined,
  asksForRole: asksForSqlRole,
};

/** The query that the server gets in place of a failed statement. Its reply is one packet. */
export function mysqlSubstitute(hasAttributes: boolean, rollsBack: boolean): Buffer {
  const sql = rollsBack ? 'ROLLBACK AND NO CHAIN NO RELEASE' : 'DO 0';
  // 0x03 is COM_QUERY. If query attributes were negotiated, it has two counts: 0 attributes, 1 set.
  return packet(0, `\x03${hasAttributes ? '\0\x01' : ''}${sql} /* ${errorMarker} */`);
}

/** A packet's header: the payload's length in three little-endian bytes, and a sequence number. */
export const mysqlHeader = (length: number, sequence = 0): Buffer =>
  Buffer.from([length, length >> 8, length >> 16, sequence]);

function encode(code: ServerErrorCode): ErrorReply {
  // An ERR packet: 0xFF, two bytes for the code (written below), `#`, the SQLSTATE and the message.
  const bytes = packet(1, `\xFF\0\0#${sqlStates[code]}${messages[code]}`);
  bytes.writeUInt16LE(Number(code), 5);
  return { text: `${code}: ${messages[code]}`, bytes };
}

const packet = (sequence: number, body: string): Buffer =>
  Buffer.concat([mysqlHeader(body.length, sequence), Buffer.from(body, 'latin1')]);
