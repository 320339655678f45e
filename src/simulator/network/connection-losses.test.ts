import { expect, test } from 'vitest';
import { nodeIds, type NodeId } from '../../core/model/ids.ts';
import { seededRandom } from '../../core/random.ts';
import { VirtualTime } from '../clock/virtual-time.ts';
import { quietConditions } from '../conditions.ts';
import type { NetworkProcess } from './medium.ts';
import { SimulatedNetwork } from './network.ts';

const [n1, n2, n3] = nodeIds(3) as [NodeId, NodeId, NodeId];
const hourMs = 3_600_000;

const processOn = (host: NodeId): NetworkProcess => ({ host, run: (callback) => callback() });
const ignore = (): void => {};

/** Opens connections from n1, and records when each is lost. */
function networkWith(lossesPerHour: number) {
  const time = new VirtualTime();
  const network = new SimulatedNetwork(time, seededRandom(1), {
    ...quietConditions,
    lossesPerHour,
  });
  for (const host of [n2, n3])
    network.listen(processOn(host), () => ({ frame: ignore, closed: ignore }));
  const open = (to = n2, onLost = ignore) => {
    const lostAtMs: number[] = [];
    const closed = (): void => {
      lostAtMs.push(time.nowMs);
      onLost();
    };
    const connection = network.dial(processOn(n1), to, { opened: ignore, frame: ignore, closed });
    return { lostAtMs, close: () => connection.close() };
  };
  const runForAnHour = async (): Promise<void> => {
    while (await time.step(hourMs));
  };
  return { open, runForAnHour };
}

/** When the only connection of a network is lost. */
async function lossAlone(lossesPerHour: number): Promise<readonly number[]> {
  const { open, runForAnHour } = networkWith(lossesPerHour);
  const { lostAtMs } = open();
  await runForAnHour();
  return lostAtMs;
}

test('a connection is lost once, and never at a rate of zero', async () => {
  expect(await lossAlone(100)).toHaveLength(1);
  expect(await lossAlone(0)).toEqual([]);
});

test('a connection that is always reopened is lost at the rate, never twice at one moment', async () => {
  const { open, runForAnHour } = networkWith(1000);
  const all: number[][] = [];
  const reopen = (): void => void all.push(open(n2, () => queueMicrotask(reopen)).lostAtMs);
  reopen();
  await runForAnHour();
  const losses = all.flat();
  expect(losses.length).toBeGreaterThan(900);
  expect(losses.length).toBeLessThan(1100);
  expect(new Set(losses).size).toBe(losses.length);
});

test('other connections, on the same link or another, do not change when a connection is lost', async () => {
  const { open, runForAnHour } = networkWith(100);
  open(n3);
  const first = open();
  const second = open();
  await runForAnHour();
  expect(first.lostAtMs).toEqual(await lossAlone(100));
  expect(second.lostAtMs).not.toEqual(first.lostAtMs);
});

test('a connection that replaces a closed one is lost when that one would have been', async () => {
  const { open, runForAnHour } = networkWith(100);
  const first = open();
  open();
  first.close();
  const third = open();
  await runForAnHour();
  expect(first.lostAtMs).toEqual([]);
  expect(third.lostAtMs).toEqual(await lossAlone(100));
});
