import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { nodeId } from '../../core/model/ids.ts';
import { nsPerMs } from '../../core/time.ts';
import { Activity } from '../../wire/taps/activity.ts';
import { link, resp, tapWith } from '../../wire/taps/tap.fixture.ts';
import { OwnerStalls } from './owner-stalls.ts';

const rival = { from: nodeId(3), to: link.to };
const toData = { from: link.from, to: nodeId(4) };
const take = (key: string): string => `SET ${key} t NX PX 1000`;

function started() {
  let nowMs = 0;
  const timers: { readonly atMs: number; readonly act: () => void }[] = [];
  const stalls = new OwnerStalls({
    now: () => nowMs * nsPerMs,
    after: (delayMs, act) => timers.push({ atMs: nowMs + delayMs, act }),
  });
  const activity = new Activity();
  activity.leases.listener = stalls;
  activity.view([]);
  /**
   * Sends a command on a new connection. Unless it is held, the server replies with OK. The keys n,
   * log and unrelated are on another server than the leases.
   */
  const send = (command: string, over = / n\b| log| unrelated/.test(command) ? toData : link) => {
    const { tap } = tapWith([stalls], { link: over });
    tap.observer = activity;
    const chunk = tap.fromSender(resp(command));
    const sent = { isHeld: chunk.stall !== undefined };
    void chunk.stall?.then(() => (sent.isHeld = false));
    if (!sent.isHeld && tap.deliver(chunk)) tap.fromReceiver(Buffer.from('+OK\r\n'));
    return sent;
  };
  const pass = async (ms: number): Promise<void> => {
    nowMs += ms;
    for (const { atMs, act } of timers) if (atMs <= nowMs) act();
    await setImmediate();
  };
  for (const command of [take('a'), 'DEL a', take('b'), 'DEL b']) send(command);
  stalls.start([link, rival], 1000, [link, rival, toData]);
  return { stalls, send, pass };
}

test('the write after a read waits until another owner has had the lease', async () => {
  const { stalls, send, pass } = started();
  for (const command of [take('a'), 'SET log 1', 'GET n']) expect(send(command).isHeld).toBe(false);
  const write = send('SET n 1');
  await pass(1001);
  send(take('a'), rival);
  expect(send('SET n 2', rival).isHeld).toBe(false);
  await pass(1);
  expect(write.isHeld).toBe(true);
  send('DEL a', rival);
  await pass(1);
  expect(write.isHeld).toBe(false);
  expect(stalls.totals.takeovers).toEqual([
    { owner: link.from, successor: rival.from, leaseMs: 1000 },
  ]);
});

test("another request's write goes on when the lease is freed, and is no takeover", async () => {
  const { stalls, send, pass } = started();
  for (const command of [take('a'), 'GET n']) send(command);
  const write = send('SET unrelated 1');
  expect(write.isHeld).toBe(true);
  send('DEL a');
  await pass(1001);
  send(take('a'), rival);
  expect([write.isHeld, stalls.totals.takeovers]).toEqual([false, []]);
});

test('a renewal waits with its owner, and both go on if no successor comes', async () => {
  const { stalls, send, pass } = started();
  for (const command of [take('a'), 'GET n']) send(command);
  const held = [send('SET n 1'), send('PEXPIRE a 1000'), send('PEXPIRE b 1000')];
  expect(held.map(({ isHeld }) => isHeld)).toEqual([true, true, false]);
  await pass(3001);
  expect(held.some(({ isHeld }) => isHeld)).toBe(false);
  expect(stalls.totals).toMatchObject({ held: 1, takeovers: [] });
});

test('nothing waits without a lease that is short and that others ask for', () => {
  const { send } = started();
  for (const command of [take('new'), 'SET a t NX PX 1001', 'GET n']) send(command);
  expect(send('SET n 1').isHeld).toBe(false);
});

test("a write to the leases' server waits only if there is no other, and a release never", async () => {
  const { send, pass } = started();
  for (const command of [take('a'), 'GET x']) send(command);
  expect(send('SET x 1').isHeld).toBe(false);
  await pass(301);
  expect([send('DEL older').isHeld, send('SET x 1').isHeld]).toEqual([false, true]);
});

test('healing releases the owner', async () => {
  const { stalls, send, pass } = started();
  for (const command of [take('a'), 'GET n']) send(command);
  const write = send('SET n 1');
  stalls.stop();
  await pass(0);
  expect([write.isHeld, send('SET n 2').isHeld]).toEqual([false, false]);
});
