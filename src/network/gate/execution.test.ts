import { expect, test } from 'vitest';
import type { Disturbance } from '../../core/model/explore.ts';
import { link, resp, tapWith } from '../wire/tap.fixture.ts';
import { Channel } from './channel.ts';
import { RelayGate } from './gate.ts';

/** A gate with one connection to Redis. */
function gated() {
  const gate = new RelayGate();
  const { tap, seen } = tapWith([gate.policy], { ended: (each) => gate.ended(channel, each) });
  const channel: Channel = new Channel(tap, () => seen.resets++);
  gate.channels.set(1, channel);
  /** Returns the reply as the sender gets it. */
  function ask(commands: string, replies = '+OK'): string | undefined {
    const [chunk, bytes] = [tap.fromSender(resp(commands)), Buffer.from(`${replies}\r\n`)];
    gate.execution!.forward(channel, chunk, () => tap.deliver(chunk));
    const awaited = gate.execution!.trackedOf(tap.open);
    let got: string | undefined;
    if (tap.open.size > 0 && tap.fromReceiver(bytes))
      gate.execution!.backward(channel, awaited, () => (got = String(tap.editedReply ?? bytes)));
    return got;
  }
  async function execute(work: () => unknown, disturbance: Disturbance | null = null) {
    await gate.api.begin(0, disturbance);
    await gate.api.announce([{ actor: 0, node: link.from, usualMs: 0 }]);
    await work();
    return gate.api.end();
  }
  async function learn(commands: string, replies: string): Promise<void> {
    await gate.api.learn(true);
    await execute(() => ask(commands, replies));
    await gate.api.learn(false);
  }
  return { api: gate.api, seen, ask, execute, learn };
}

test('ids survive set-up commands, empty transactions and a script that must be loaded', async () => {
  const { ask, execute } = gated();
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
  const { ask, execute, seen } = gated();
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
  const { api, ask, execute, learn } = gated();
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
  const { ask, execute, learn } = gated();
  await learn('GET stock:0', ':5');
  await learn('SET alive 1', '+OK');
  const all = ['GET stock:0', 'GET stock:7', 'SET alive 1'];
  const { statements } = await execute(() => all.map((each) => ask(each)));
  expect(statements).toMatchObject([{ text: expect.stringContaining('stock:7'), actor: 0 }]);
});
