import { expect, test } from 'vitest';
import type { Disturbance } from '../../core/model/explore.ts';
import { VirtualClock } from '../../run/interpreter/virtual-clock.fixture.ts';
import { link, resp, tapWith } from '../taps/tap.fixture.ts';
import { ScheduledChannel } from './channel.ts';
import { RelayScheduler } from './relay-scheduler.ts';

/** A scheduler with one connection to Redis. */
function scheduledRedis() {
  const scheduler = new RelayScheduler(new VirtualClock());
  const { tap, seen } = tapWith([scheduler.policy], {
    ended: (each) => scheduler.statementEnded(channel, each),
  });
  const channel: ScheduledChannel = new ScheduledChannel(tap, () => seen.resets++);
  scheduler.addChannel(1, channel);
  /** Returns the reply as the sender gets it. */
  function ask(commands: string, replies = '+OK'): string | undefined {
    const bytes = Buffer.from(`${replies}\r\n`);
    scheduler.fromSender(channel, resp(commands), (chunk) => tap.deliver(chunk));
    let got: string | undefined;
    if (tap.open.size > 0) scheduler.fromReceiver(channel, bytes, (reply) => (got = String(reply)));
    return got;
  }
  async function execute(work: () => unknown, disturbance: Disturbance | null = null) {
    await scheduler.api.begin(0, disturbance);
    await scheduler.api.announce([{ actor: 0, node: link.from, usualMs: 0 }]);
    await work();
    return scheduler.api.end();
  }
  async function learn(commands: string, replies: string): Promise<void> {
    await scheduler.api.learn(true);
    await execute(() => ask(commands, replies));
    await scheduler.api.learn(false);
  }
  return { api: scheduler.api, seen, ask, execute, learn };
}

test('ids survive set-up commands, empty transactions and a script that must be loaded', async () => {
  const { ask, execute } = scheduledRedis();
  const cold = await execute(() => {
    for (const command of ['PING', 'MULTI', 'DISCARD']) ask(command);
    ask('EVALSHA ab 1 lock:1', '-NOSCRIPT No matching script');
    ask('EVAL return 1 lock:1');
  });
  const warm = await execute(() => ask('EVALSHA ab 1 lock:2'));
  expect(cold.statements.map(({ id }) => id)).toEqual([warm.statements[0]!.id]);
});

test.each([
  ['cut', undefined, undefined],
  ['lost-reply', '2', undefined],
  ['error', expect.stringMatching(/^LOADING/), expect.stringMatching(/^:1\r\n-LOADING.*\r\n:3/)],
] as const)('a failure of the kind %s fires once inside a batch', async (kind, result, reply) => {
  const { ask, execute, seen } = scheduledRedis();
  const batch = () => ask('INCR n, INCR n, INCR n', ':1\r\n:2\r\n:3');
  const { id, possibleErrors } = (await execute(batch)).statements[1]!;
  const failure = { kind, statement: id, error: possibleErrors[0]! };
  expect((await execute(() => ask('INCR n'), failure)).hasFired).toBe(false);
  const { statements, hasFired } = await execute(() => expect(batch()).toEqual(reply), failure);
  expect(statements.map((each) => each.failure)).toEqual([undefined, kind, undefined]);
  expect([hasFired, statements[1]!.result]).toEqual([true, result]);
  expect(seen.resets).toBe(kind === 'error' ? 0 : 1);
});

test('a poll is recorded only if it finds work, and the work has no actor', async () => {
  const { api, ask, execute, learn } = scheduledRedis();
  await learn('RPOP jobs', '$-1');
  const { statements } = await execute(async () => {
    ask('RPOP jobs', '$-1');
    ask('LPUSH jobs 7');
    await api.responded(0);
    ask('RPOP jobs', '$1\r\n7');
    ask('INCR done');
  });
  expect(
    statements.map(({ text, actor, isSpared }) => [text.slice(0, 4), actor, isSpared]),
  ).toEqual([
    ['LPUS', 0, undefined],
    ['RPOP', undefined, true],
    ['INCR', undefined, undefined],
  ]);
});

test('a request keeps a query that a health check sends for another key', async () => {
  const { ask, execute, learn } = scheduledRedis();
  await learn('GET stock:0', ':5');
  await learn('SET alive 1', '+OK');
  const all = ['GET stock:0', 'GET stock:7', 'SET alive 1'];
  const { statements } = await execute(() => all.map((each) => ask(each)));
  expect(statements).toMatchObject([{ text: expect.stringContaining('stock:7'), actor: 0 }]);
});

test('a retry that takes a shorter path does not move the pause of a race', async () => {
  const { api, ask, execute } = scheduledRedis();
  const request = (actor: number) => ({ actor, node: link.from, usualMs: 0 });
  const { statements } = await execute(() => [ask('GET done', '$-1'), ask('SET done 1')]);
  await api.begin(0, null, true);
  await api.announce([request(0)]);
  ask('GET done', '$1\r\n1');
  await api.end();

  await api.begin(0, { kind: 'race', first: 0, switches: [statements[1]!.id] });
  await api.announce([request(0), request(1)]);
  // The other request's GET could not overtake a held SET on this connection, so the reply is held.
  expect(ask('GET done', '$-1')).toBeUndefined();
});

/** The same with PostgreSQL. Each query leaves a transaction open, except for COMMIT. */
function scheduledSql() {
  const scheduler = new RelayScheduler(new VirtualClock());
  const { tap } = tapWith([], { ended: (each) => scheduler.statementEnded(channel, each) });
  const channel: ScheduledChannel = new ScheduledChannel(tap, () => {});
  const message = (type: string, body: string): string =>
    `${type}\0\0\0${String.fromCodePoint(body.length + 4)}${body}`;
  scheduler.addChannel(1, channel);
  tap.deliver(tap.fromSender(Buffer.from(message('', '\0\x03\0\0\0'))));
  tap.fromReceiver(
    Buffer.from(message('R', '\0\0\0\0') + message('K', '12345678') + message('Z', 'I')),
  );
  function ask(...texts: string[]): void {
    for (const text of texts) {
      const query = Buffer.from(message('Q', `${text}\0`));
      scheduler.fromSender(channel, query, (chunk) => tap.deliver(chunk));
      tap.fromReceiver(
        Buffer.from(message('C', 'OK\0') + message('Z', text === 'COMMIT' ? 'I' : 'T')),
      );
    }
  }
  return { api: scheduler.api, ask };
}

const write = 'UPDATE a SET n = 1';
const poll = 'SELECT n FROM b';

test.each([
  ['stays open', [], [], write],
  ['is taken over', ['BEGIN', poll, 'COMMIT'], [], write],
  ['shares a query with a poller', [poll, 'COMMIT'], [], undefined],
  ["ends before a job's begins", ['COMMIT'], ['BEGIN', write], undefined],
])('judges a transaction that %s', async (_, afterResponse, afterWait, leaked) => {
  const { api, ask } = scheduledSql();
  await Promise.all([api.begin(0, null), api.learn(true)]);
  ask('BEGIN', poll, 'COMMIT');
  await Promise.all([api.begin(0, null), api.learn(false)]);
  await api.announce([{ actor: 0, node: link.from, usualMs: 0 }]);
  ask('BEGIN', write);
  await api.responded(0);
  ask(...afterResponse);
  await api.awaitTransactions(0);
  ask(...afterWait);
  expect((await api.end()).openTransaction).toBe(leaked);
});
