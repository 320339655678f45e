/** Conversations in the three protocols, built from their documentation. */
import { redactionScope } from '../../core/redaction/current.ts';
import type { SteppedServer } from '../../core/seams/role.ts';
import { readers } from '../../simulator/stepped/recorder.ts';

/** What the client sends, and what the server answers. */
export type Exchange = readonly [client: Buffer, server: Buffer];

/** Each statement as `text [parameters] → result`. The bytes arrive in chunks of this size. */
export function readAll(
  protocol: SteppedServer['protocol'],
  exchanges: readonly Exchange[],
  chunkBytes = Infinity,
): string[] {
  using _ = redactionScope();
  const lines: string[] = [];
  const reader = new readers[protocol]({
    identified() {},
    began({ text, parameters }) {
      const at = lines.push(`${text} [${parameters.join(', ')}]`) - 1;
      return (result) => void (lines[at] += ` → ${result.isError ? '!' : ''}${result.text}`);
    },
  });
  const chunksOf = (bytes: Buffer): Buffer[] => {
    const size = Math.min(chunkBytes, bytes.length) || 1;
    const length = Math.ceil(bytes.length / size);
    return Array.from({ length }, (_, i) => bytes.subarray(i * size, (i + 1) * size));
  };
  for (const [client, server] of exchanges) {
    for (const chunk of chunksOf(client)) reader.fromClient(chunk);
    for (const chunk of chunksOf(server)) reader.fromServer(chunk);
  }
  return lines;
}

const bytes = (...parts: readonly string[]): Buffer => Buffer.from(parts.join(''), 'latin1');
const byte = (value: number): string => String.fromCodePoint(value);
const int32 = (value: number): string => `\0\0\0${byte(value)}`;

const pg = (type: string, body = ''): string => `${type}${int32(4 + body.length)}${body}`;
const values = (...all: readonly string[]): string =>
  `\0${byte(all.length)}${all.map((value) => int32(value.length) + value).join('')}`;
const columns = (...names: readonly string[]): string =>
  pg('T', `\0${byte(names.length)}${names.map((name) => name + '\0'.repeat(19)).join('')}`);
const execute = (name: string, ...all: readonly string[]): string =>
  pg('B', `\0${name}\0\0\0${values(...all)}\0\0`) + pg('E', `\0${int32(0)}`);
const ready = pg('Z', 'I');

export const ofPostgres: readonly Exchange[] = [
  [bytes(int32(8), '\x04\xd2\x16\x2f'), bytes('N')],
  [bytes(int32(9), '\0\x03\0\0\0'), bytes(pg('R', int32(3)))],
  [bytes(pg('p', 'known\0')), bytes(pg('K', int32(101) + int32(0)), ready)],
  [bytes(pg('Q', 'BEGIN; DELETE\0')), bytes(pg('C', 'BEGIN\0'), pg('C', 'DELETE 2\0'), ready)],
  [
    bytes(pg('P', 's\0SELECT *\0\0\0'), pg('D', 'Ss\0'), pg('S')),
    bytes(pg('1'), pg('t', '\0\0'), columns('name', 'password'), ready),
  ],
  [
    bytes(execute('s', '7', 'a b'), pg('S')),
    bytes(pg('2'), pg('N', '\0'), pg('D', values('ann', 'x')), pg('C', 'SELECT 1\0'), ready),
  ],
  [
    bytes(execute('s'), execute('s'), pg('S')),
    bytes(pg('E', 'VERROR\0C40P01\0Mdeadlock detected\0\0'), ready),
  ],
];

const my = (sequence: number, body: string): string =>
  `${byte(body.length)}\0\0${byte(sequence)}${body}`;
const column = (name: string, type: number): string =>
  `\x03def\0\0\0${byte(name.length)}${name}\0\x0c\0\0\0\0\0\0${byte(type)}\0\0\0\0\0`;
const eof = '\xfe\0\0\x02\0';
const resultSet = (type: number, row: string): Buffer =>
  bytes(...['\x01', column('n', type), eof, row, eof].map((body, i) => my(i + 1, body)));

export const ofMysql: readonly Exchange[] = [
  [bytes(), bytes(my(0, `\n10.11\0\x05\0\0\0${'s'.repeat(8)}\0\0\x02\0\0\0\0\0`))],
  [bytes(my(1, '\0\x02\0\0known')), bytes(my(2, '\0\0\0\x02\0\0\0'))],
  [bytes(my(0, '\x03UPDATE t')), bytes(my(1, '\0\x02\0\x02\0\0\0'))],
  [bytes(my(0, '\x03SELECT n')), resultSet(3, '\x0242')],
  [bytes(my(0, '\x16SELECT ?')), bytes(my(1, '\0\x01\0\0\0\x01\0\x01\0'), my(2, column('?', 3)))],
  [bytes(my(0, '\x17\x01\0\0\0\0\x01\0\0\0\0\x01\x02\0\xfe\xff')), resultSet(1, '\0\0\x07')],
  [bytes(my(0, '\x19\x01\0\0\0'), my(0, '\x03COMMIT')), bytes(my(1, '\xff\xbd\x04#40001Deadlock'))],
];

const command = (...words: readonly string[]): string =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;

export const ofRedis: readonly Exchange[] = [
  [bytes(command('auth', 'x'), 'PING\r\n'), bytes('+OK\r\n+PONG\r\n')],
  [bytes(command('set', 'a:1', 'b c'), command('get', 'b')), bytes('-OOM full\r\n>0\r\n_\r\n')],
  [bytes(command('hset', 'u', 'password', 'x')), bytes(':1\r\n')],
  [bytes(command('hgetall', 'u')), bytes('%2\r\n$8\r\npassword\r\n$1\r\nx\r\n$1\r\nn\r\n:1\r\n')],
  [bytes(command('subscribe', 'c')), bytes('*1\r\n:1\r\n', command('message', 'c', 'm'))],
];
