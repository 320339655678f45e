import { fc, test as property } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { requestDescriber } from './legacy-wire.ts';

const words = (...parts: readonly (string | Buffer)[]) =>
  requestDescriber()(Buffer.concat(parts.map((part) => Buffer.from(part))));

function postgres(type: string, body: string): Buffer {
  const length = Buffer.alloc(4);
  length.writeUInt32BE(4 + Buffer.byteLength(body));
  return Buffer.concat([Buffer.from(type), length, Buffer.from(body)]);
}
const query = (sql: string) => postgres('Q', `${sql}\0`);
const parse = (name: string, sql: string) => postgres('P', `${name}\0${sql}\0\0\0`);
const execute = (name: string) =>
  Buffer.concat([postgres('B', `\0${name}\0hunter2`), postgres('E', '\0'), postgres('S', '')]);

const mysql = (payload: string, sequence = 0) =>
  Buffer.concat([Buffer.of(payload.length, 0, 0, sequence), Buffer.from(payload)]);

const redis = (...args: readonly string[]) =>
  `*${args.length}\r\n${args.map((each) => `$${each.length}\r\n${each}\r\n`).join('')}`;

describe('a request is described by', () => {
  test('the method and path of HTTP', () => {
    expect(words('POST /charges HTTP/1.1\r\nHost: a\r\n\r\n{}')).toBe('POST /charges');
  });

  test("PostgreSQL's simple and extended queries", () => {
    expect(words(query('COMMIT'))).toBe('COMMIT');
    expect(words(parse('', 'SELECT $1,\n  $2'), execute(''))).toBe('SELECT $1, $2');
  });

  test('the statement that its own connection has prepared', () => {
    const describer = requestDescriber();
    expect(describer(parse('s1', 'commit'))).toBe('PREPARE commit');
    expect(describer(execute('s1'))).toBe('commit');
    expect(words(execute('s1'))).toBe('a prepared statement');
  });

  test("MySQL's queries, with and without attributes", () => {
    expect(words(mysql('\x03COMMIT'))).toBe('COMMIT');
    expect(words(mysql('\x03\0\x01COMMIT'))).toBe('COMMIT');
  });

  test("MySQL's words if its length looks like a message type of PostgreSQL", () => {
    expect(words(mysql('\x16SELECT 1'.padEnd('Q'.charCodeAt(0))))).toBe('PREPARE SELECT 1');
  });

  test("Redis's commands with their keys", () => {
    expect(words(redis('multi'), redis('incrby', 'a', '2'), redis('exec'))).toBe(
      'MULTI, INCRBY a, EXEC',
    );
  });

  test('nothing in an unknown protocol', () => {
    expect(words('\x17\x03\x03\0\x05hello')).toBeUndefined();
    expect(words('put 0 0 60 5\r\n')).toBeUndefined();
  });

  property.prop([fc.constantFrom('', '*2\r\n$', 'Q\0\0\0', 'P\0\0\0'), fc.uint8Array()])(
    'one short line at most, whatever the bytes',
    (start, rest) => {
      expect(words(start, Buffer.from(rest)) ?? '').toMatch(/^\P{Cc}{0,81}$/u);
    },
  );
});

test.each([
  ['GET /a?token=hunter2 HTTP/1.1\r\nAuthorization: hunter2\r\n\r\n', 'GET /a'],
  ['GET http://bob:hunter2@host/a HTTP/1.1\r\n\r\n', 'GET /a'],
  [redis('auth', 'hunter2'), 'AUTH'],
  [redis('HELLO', '3', 'AUTH', 'bob', 'hunter2'), 'HELLO'],
  [redis('SET', 'a', `hunter2\r\n${redis('hunter2')}`), 'SET a'],
  [postgres('p', 'hunter2\0'), 'login'],
  [postgres('', '\0\x03\0\0user\0bob\0\0'), 'login'],
  [query("ALTER ROLE bob PASSWORD 'it''s hunter2'"), 'ALTER ROLE bob PASSWORD ?'],
  [query(String.raw`SELECT E'\' hunter2', '\', $a$hunter2$a$, 1`), 'SELECT ?, ?, ?, 1'],
  [query("/* bob's */ SELECT 'hunter2'"), 'SELECT ?'],
  [query(`SELECT '${'hunter2'.repeat(1000)}'`), 'SELECT ?'],
  [mysql('\x03SET PASSWORD = "hunter2"'), 'SET PASSWORD = ?'],
  [mysql("\x03# bob's\nSELECT 'hunter2'"), 'SELECT ?'],
  [mysql('\x03hunter2', 3), undefined],
])('secret %# is left out', (bytes, expected) => {
  expect(words(bytes)).toBe(expected);
});
