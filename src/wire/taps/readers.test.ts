import { expect, test } from 'vitest';
import { conversations } from './conversations.fixture.ts';
import { binaryLiteral } from '../protocols/postgres/values.ts';
import {
  bulk,
  column,
  columns,
  commands,
  eof,
  execute,
  my,
  mysqlLogin,
  parse,
  pg,
  postgresLogin,
  readAll,
  readerInto,
  ready,
  sync,
  type Turn,
  values,
} from './readers.fixture.ts';
import { statementCache } from '../protocols/common/statement-cache.ts';

test.each(conversations)('reads $name', ({ turns, lines }) => {
  for (const size of [Infinity, 7, 1]) expect(readAll(turns, [size]).lines).toEqual(lines);
});

test.each([commands('get a'), 'GET / HTTP/1.1\r\n\r\n'])('reports where %j ends', (request) => {
  expect(readAll([[request + request, '']], [5]).offsets).toEqual([
    request.length,
    2 * request.length,
  ]);
});

const long = 'x'.repeat(300_000);
const selected =
  columns(25, 'a', 'b', 'c') + pg('D', values('1', long, '2')) + pg('C', 'SELECT 1\0');

test.each<[string, Turn[], Turn]>([
  [
    "A [1, '…', '…'] → a=1, b='…', c='…'",
    [...postgresLogin],
    [parse('A') + execute('1', long, '2') + sync, selected + ready],
  ],
  [
    "A … → a='…'",
    mysqlLogin(),
    [my(0, `\x03A ${long}`), my(1, '\x01', column('a', 252), eof, `\xfd\xe0\x93\x04${long}`, eof)],
  ],
  ["SET a '…' GET → '…'", [], [commands(`set a ${long} GET`), bulk(long)]],
  [
    'GET / → 200 a …',
    [],
    ['GET / HTTP/1.1\r\n\r\n', `HTTP/1.1 200\r\nContent-Length: 300002\r\n\r\na ${long}`],
  ],
])('skips the rest of a long message, and reads the next: %s', (line, login, turn) => {
  for (const size of [Infinity, 999])
    expect(readAll([...login, turn, turn], [size]).lines).toEqual([line, line]);
});

test('reads a reply that is longer than a string can be', () => {
  const lines: string[] = [];
  const reader = readerInto(lines);
  const chunk = Buffer.alloc(1e5);
  reader.fromClient(Buffer.from(commands('get a')));
  reader.fromServer(Buffer.from('$5000000000\r\n'));
  for (let i = 0; i < 50_000; i++) reader.fromServer(chunk);
  reader.fromServer(Buffer.from('\r\n'));
  expect(lines).toEqual(['GET a → (5000000000 bytes)']);
});

test.each([
  `*1\r\n$${long}`,
  '*1\r\n'.repeat(2000),
  `GET /${long}`,
  `PUT / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n${long}`,
])('stops reading what would grow without a limit (%#)', (bytes) => {
  expect(readAll([[bytes, '']], [9999]).lines).toEqual(['unread: bytes that were not understood']);
});

test('forgets prepared statements that are not used, and keeps those that are', () => {
  const cache = statementCache<number, { sql: string }>();
  for (let id = 0; id < 100; id++) {
    cache.set(id, { sql: long });
    cache.get(0);
  }
  expect([0, 1, 99].map((id) => cache.get(id) !== undefined)).toEqual([true, false, true]);
});

test.each([
  [700, '3dcccccd', '0.1'],
  [701, '7ff8000000000000', "'NaN'"],
  [1700, '0001fffe0000000604b0', '0.000012'],
  [1700, '00010002400000020001', '-100000000.00'],
  [1700, '00000000c0000000', "'NaN'"],
  [1082, '80000000', "'-infinity'"],
  [1184, 'ffffffffffffffff', "'1999-12-31 23:59:59.999999+00'"],
  [1114, '7fffffffffffffff', "'infinity'"],
  [1186, '00000000009896800000000200000000', "'2 days 00:00:10'"],
  [1007, '000000000000000000000017', "'{}'"],
  [
    1005,
    '00000002000000010000001500000002000000010000000100000001000000020007ffffffff',
    "'{{7},{NULL}}'",
  ],
  [23, '0001', '(2 bytes)'],
])('decodes the binary value of type %d, %s, as %s', (type, hex, literal) => {
  expect(binaryLiteral(type, Buffer.from(hex, 'hex'))).toBe(literal);
});
