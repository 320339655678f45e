/** The errors that dsp injects, in the words and bytes of the real servers. */
import type { Protocol } from '../../core/wire/exchange.ts';

/** Drivers and ORMs match some of these texts, so they do not mention dsp. */
const messages = {
  '40001': 'could not serialize access due to concurrent update',
  '40P01': 'deadlock detected',
  '25006': 'cannot execute this statement in a read-only transaction',
  '57014': 'canceling statement due to statement timeout',
  '1317': 'Query execution was interrupted',
  '1213': 'Deadlock found when trying to get lock; try restarting transaction',
  '1290':
    'The MySQL server is running with the --read-only option so it cannot execute this statement',
  LOADING: 'Redis is loading the dataset in memory',
  READONLY: "You can't write against a read only replica.",
  '429': 'Too Many Requests',
  '500': 'Internal Server Error',
  '503': 'Service Unavailable',
};

export type ErrorCode = keyof typeof messages;

const mysqlStates: Partial<Record<ErrorCode, string>> = { '1213': '40001', '1317': '70100' };

/** The name of a cursor or command that does not exist. It shows in the server's log. */
export const marker = 'error injected by dsp';

/** `text` is what a reader makes of the bytes. */
export function errorReply(
  protocol: Protocol,
  code: ErrorCode,
  request: string,
): { readonly bytes: Buffer; readonly text: string } {
  const verb = /\b(INSERT|UPDATE|DELETE|MERGE)\b/i.exec(request)?.[0].toUpperCase();
  const message =
    code === '25006' && verb ? messages[code].replace('this statement', verb) : messages[code];
  const text = `${code}${protocol === 'http' || protocol === 'redis' ? '' : ':'} ${message}`;
  if (protocol === 'redis') return { text, bytes: Buffer.from(`-${text}\r\n`) };
  if (protocol === 'postgresql') {
    const fields = `SERROR\0VERROR\0C${code}\0M${message}\0D${marker}\0\0`;
    return { text, bytes: postgresMessage('E', fields) };
  }
  if (protocol === 'mysql') {
    const bytes = mysqlPacket(1, `\xFF\0\0#${mysqlStates[code] ?? 'HY000'}${message}`);
    bytes.writeUInt16LE(Number(code), 5);
    return { text, bytes };
  }
  const body = JSON.stringify({ message, error: { message: marker } });
  const lines = [
    `HTTP/1.1 ${text}`,
    'Content-Type: application/json',
    `Content-Length: ${body.length}`,
    // The two ends no longer agree on the state of the connection, or on how long it was idle.
    'Connection: close',
    ...(code === '429' ? ['Retry-After: 1'] : []),
    '',
    request.startsWith('HEAD ') ? '' : body,
  ];
  return { text, bytes: Buffer.from(lines.join('\r\n')) };
}

/**
 * A Query or an Execute that fails, so that the server aborts the transaction and skips the rest of
 * a pipeline. Parse and Bind have passed, and so the driver's cache of statements stays right.
 */
export function postgresSubstitute(isSimple: boolean, rollsBack: boolean): Buffer {
  if (isSimple) return postgresMessage('Q', `${rollsBack ? 'ROLLBACK; ' : ''}CLOSE "${marker}"\0`);
  const execute = postgresMessage('E', `${marker}\0\0\0\0\0`);
  return rollsBack ? Buffer.concat([postgresMessage('Q', 'ROLLBACK\0'), execute]) : execute;
}

/** Its reply is one packet. */
export function mysqlSubstitute(hasAttributes: boolean, rollsBack: boolean): Buffer {
  const sql = rollsBack ? 'ROLLBACK AND NO CHAIN NO RELEASE' : 'DO 0';
  return mysqlPacket(0, `\x03${hasAttributes ? '\0\x01' : ''}${sql} /* ${marker} */`);
}

/** Like a write on a replica, an unknown command after MULTI makes EXEC fail. */
export const redisSubstitute = Buffer.from(`*1\r\n$${marker.length}\r\n${marker}\r\n`);

function postgresMessage(type: string, body: string): Buffer {
  const bytes = Buffer.from(`${type}\0\0\0\0${body}`);
  bytes.writeInt32BE(bytes.length - 1, 1);
  return bytes;
}

const mysqlPacket = (sequence: number, body: string): Buffer =>
  Buffer.concat([mysqlHeader(body.length, sequence), Buffer.from(body, 'latin1')]);

export const mysqlHeader = (length: number, sequence = 0): Buffer =>
  Buffer.from([length, length >> 8, length >> 16, sequence]);
