import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { scaled } from '../../../test/support/size.ts';
import type { ErrorFault } from '../../core/seams/errors.ts';
import { conversations } from './conversations.fixture.ts';
import { errorMarker } from '../protocols/common/error-marker.ts';
import { errorPolicy } from './error-policy.ts';
import {
  column,
  commands,
  eof,
  execute,
  my,
  mysqlLogin,
  ok,
  parse,
  pg,
  postgresLogin,
  ready,
  sync,
  type Turn,
} from './readers.fixture.ts';
import { link, tapWith } from './tap.fixture.ts';

const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1');

/** `turn` returns what the server and the client get. Bytes arrive in chunks of `size`. */
function connection(login: readonly Turn[] = [], size = Infinity) {
  const { policy, errors } = errorPolicy({ fraction: () => 0.01, lastConnection: () => 1 });
  const { tap, seen } = tapWith([policy]);
  function* chunksOf(text: string) {
    for (let at = 0; at < text.length;) yield Buffer.from(text.slice(at, (at += size)), 'latin1');
  }
  function turn(client: string, server = ''): Turn {
    let sent = '';
    let received = '';
    const reply = (bytes: Uint8Array): void => {
      if (tap.fromReceiver(bytes)) received += textOf(tap.editedReply ?? bytes);
    };
    for (const bytes of chunksOf(client)) {
      const chunk = tap.fromSender(bytes);
      if (tap.deliver(chunk)) sent += textOf(chunk.edited ?? bytes);
      if (chunk.response) reply(chunk.response);
    }
    for (const bytes of chunksOf(server)) reply(bytes);
    return [sent, received];
  }
  for (const each of login) turn(...each);
  const fail = (fault?: Partial<ErrorFault>) => errors.failRequests([link], { share: 1, ...fault });
  return { turn, fail, errors, seen };
}

const failure = pg('E', `SERROR\0C34000\0Mportal "${errorMarker}" does not exist\0\0`);
const query = (sql: string): string => pg('Q', `${sql}\0`);
const serializable = 'BEGIN ISOLATION LEVEL SERIALIZABLE';
const insert = 'INSERT INTO t VALUES (1)';

async function postgresAfter(statements: readonly string[], size?: number) {
  const opened = connection(postgresLogin, size);
  let status = 'I';
  for (const sql of statements) {
    status = sql.startsWith('BEGIN') ? 'T' : sql === 'COMMIT' ? 'I' : status;
    opened.turn(query(sql), pg('C', 'OK\0') + pg('Z', status));
  }
  await opened.fail();
  return opened;
}

test.each([
  [[], insert, '40P01'],
  [['BEGIN'], 'SELECT * FROM t FOR NO KEY UPDATE', '40P01'],
  [['BEGIN'], 'SELECT * FROM t FOR UPDATE SKIP LOCKED', undefined],
  [['BEGIN'], "SELECT * FROM t WHERE s = ' FOR UPDATE'", undefined],
  [['BEGIN'], 'SELECT pg_advisory_unlock(1)', undefined],
  [[], `BEGIN; ${insert}`, undefined],
  [['CREATE TEMP TABLE t (n int)'], insert, undefined],
  [['BEGIN', insert], 'COMMIT', undefined],
  [['BEGIN ISOLATION LEVEL REPEATABLE READ'], 'UPDATE t SET n = 1', '40001'],
  [['BEGIN ISOLATION LEVEL REPEATABLE READ'], insert, '40P01'],
  [['BEGIN ISOLATION LEVEL REPEATABLE READ', insert], 'COMMIT', undefined],
  [[serializable, insert], 'commit;', '40001'],
  [[serializable, insert], 'ROLLBACK', undefined],
  [[serializable], 'COMMIT', undefined],
  [[serializable, 'COMMIT', 'BEGIN', insert], 'COMMIT', undefined],
  [["SET default_transaction_isolation = 'serializable'", 'BEGIN', insert], 'COMMIT', '40001'],
  [["SET default_transaction_isolation = 'serializable'", 'DISCARD ALL'], insert, '40P01'],
])('after %j, PostgreSQL fails %s with %s', async (before, sql, code) => {
  const { turn, errors } = await postgresAfter(before);
  expect(turn(query(sql), failure + ready)[0] === query(sql)).toBe(code === undefined);
  expect(Object.keys(await errors.injectedErrors('error-reply'))[0]).toBe(code);
});

describe.each([1, 7, Infinity])('in chunks of %d bytes', (size) => {
  test('a commit is rolled back, and its client sees only the error', async () => {
    const { turn, seen } = await postgresAfter([serializable, insert], size);
    const [sent, received] = turn(
      parse('COMMIT') + execute() + sync,
      pg('1') + pg('2') + pg('C', 'ROLLBACK\0') + ready + failure + ready,
    );
    expect(sent).toContain(query('ROLLBACK') + pg('E', `${errorMarker}\0\0\0\0\0`) + sync);
    expect(received.replace(/E.*C40001.*dsp../s, '!')).toBe(`${pg('1')}${pg('2')}!${ready}`);
    expect(seen.log.at(-1)).toMatchObject({ text: 'COMMIT', injectedBy: 'error-reply' });
  });

  test("the server's own error passes, and is not counted", async () => {
    const { turn, errors } = await postgresAfter([], size);
    const own = pg('E', 'SERROR\0C42P01\0Mno table\0\0') + ready;
    expect(turn(parse(insert) + execute() + sync, own)[1]).toBe(own);
    expect(await errors.injectedErrors('error-reply')).toEqual({});
  });

  test('MySQL gets the types of a failed execution with the next one', async () => {
    const { turn, fail, errors } = connection(mysqlLogin(), size);
    const prepared = my(1, '\0\x01\0\0\0\0\0\x01\0\0\0\0', column('?', 1), eof);
    turn(my(0, '\x16INSERT INTO t VALUES (?)'), prepared);
    const run = (types: string): string => my(0, `\x17\x01\0\0\0\0\x01\0\0\0\0${types}\x07`);
    const typed = run('\x01\x01\0');
    const untyped = run('\0');
    await fail();
    for (const each of [typed, untyped])
      expect(turn(each, my(1, ok)).join()).toMatch(/ROLLBACK.*#40001Deadlock/s);
    await errors.failRequests([], { share: 0 });
    expect(turn(untyped, my(1, ok))).toEqual([typed, my(1, ok)]);
    expect(turn(untyped, my(1, ok))[0]).toBe(untyped);
  });

  test('Redis refuses only the writes of a pipeline', async () => {
    const { turn, errors } = connection([[commands('PING'), '+PONG\r\n']], size);
    await errors.demote([link]);
    const [sent, received] = turn(
      commands('GET a', 'DEL a', 'PUBLISH c m'),
      ':1\r\n-ERR\r\n:0\r\n',
    );
    expect(sent).toBe(
      `${commands('GET a')}*1\r\n$21\r\n${errorMarker}\r\n${commands('PUBLISH c m')}`,
    );
    expect(received).toMatch(/^:1\r\n-READONLY .*\r\n:0\r\n$/);
  });

  const post = 'POST /a HTTP/1.1\r\nContent-Length: 2\r\n\r\n{}';
  const response = (status: number) => `HTTP/1.1 ${status} X\r\nContent-Length: 3\r\n\r\nabc`;

  test('an HTTP server gets nothing of a request that fails before its work', async () => {
    const { turn, fail } = connection([[post, response(201)]], size);
    await fail({ statuses: [429] });
    expect(turn(post)).toEqual(['', expect.stringMatching(/^HTTP\/1.1 429 .*Retry-After/s)]);
  });

  test('only a successful response is replaced after the work', async () => {
    const { turn, fail, seen } = connection([], size);
    await fail({ statuses: [429, 503], moments: ['after'] });
    expect(turn(post, response(409))).toEqual([post, response(409)]);
    expect(turn(post, response(201))).toEqual([post, expect.stringMatching(/^HTTP\/1.1 503.*}$/s)]);
    expect(seen.log[1]).toMatchObject({ result: '503 Service Unavailable', replacedStatus: 201 });
  });

  test('a request that waits for 100 Continue is not held', async () => {
    const { turn, fail } = connection([], size);
    await fail();
    const head = 'PUT /a HTTP/1.1\r\nContent-Length: 2\r\nExpect: 100-continue\r\n\r\n';
    expect(turn(head)[0]).toBe(head);
  });
});

test('a fault changes no byte of the requests that it spares, in any chunks', () =>
  fc.assert(
    fc.property(fc.constantFrom(...conversations), fc.nat(5000), async ({ turns }, size) => {
      const { turn, fail } = connection([], 20 + size);
      await fail({ share: 0.001 });
      const passed = turns.map((each) => turn(...each));
      for (const side of [0, 1]) {
        const whole = (all: readonly Turn[]): string => all.map((each) => each[side]).join('');
        expect(whole(passed) === whole(turns)).toBe(true);
      }
    }),
    { numRuns: scaled(2000) },
  ));
