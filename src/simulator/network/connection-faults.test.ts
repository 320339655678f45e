import { describe, expect, test } from 'vitest';
import { nodeId } from '../../core/model/ids.ts';
import { seededRandom } from '../../core/random.ts';
import type { HalfOpenMode } from '../../core/seams/connections.ts';
import { VirtualTime } from '../clock/virtual-time.ts';
import { quietConditions } from '../conditions.ts';
import { simulatedConnections } from './connection-faults.ts';
import type { NetworkProcess } from './medium.ts';
import { SimulatedNetwork } from './network.ts';

const from = nodeId(1);
const to = nodeId(2);

/** n1 dials n2, which replies to every frame. */
function twoHosts() {
  const time = new VirtualTime();
  const network = new SimulatedNetwork(time, seededRandom(1), quietConditions);
  const [sender, receiver] = [from, to].map((host): NetworkProcess => ({
    host,
    run: (it) => it(),
  }));
  network.listen(receiver!, (end) => ({ frame: (frame) => end.send(frame), closed() {} }));
  const wait = async (ms: number): Promise<void> => {
    for (const endMs = time.nowMs + ms; await time.step(endMs););
  };
  const dial = async () => {
    const seen: string[] = [];
    const end = network.dial(sender!, to, {
      opened() {},
      frame: ({ kind }) => void seen.push(kind),
      closed: (why) => void seen.push(why),
    });
    await wait(10);
    return { seen, send: (kind: string) => (end.send({ kind }), wait(10)) };
  };
  const faults = simulatedConnections(network);
  const vanish = async (mode: HalfOpenMode): Promise<void> => {
    await faults.vanish(to, mode);
    network.processEnded(receiver!);
  };
  return { faults, dial, wait, vanish };
}

test('a late message holds up its own connection, in order, and no other', async () => {
  const { faults, dial, wait } = twoHosts();
  const one = await dial();
  const other = await dial();
  await faults.delay([{ from, to }], 2000);
  await one.send('a');
  await one.send('b');
  await other.send('c');
  expect([one.seen, other.seen]).toEqual([[], ['c']]);
  expect(await faults.stopDelaying()).toEqual({ count: 1, pendingMs: 1970 });
  await wait(1980);
  expect(one.seen).toEqual(['a', 'b']);
});

describe('a host that has vanished', () => {
  test('is silent, also to new connections, and resets what was used when it is back', async () => {
    const { faults, dial, vanish } = twoHosts();
    const used = await dial();
    const idle = await dial();
    await vanish('stay');
    await used.send('a');
    const fresh = await dial();
    expect([used.seen, idle.seen, fresh.seen]).toEqual([[], [], []]);
    expect(await faults.reappear()).toBe(1);
    expect([used.seen, idle.seen, fresh.seen]).toEqual([['reset'], [], ['reset']]);
    await idle.send('b');
    expect(idle.seen).toEqual(['reset']);
  });

  test('can leave its old connections silent, but not those dialled while it was gone', async () => {
    const { faults, dial, vanish } = twoHosts();
    const used = await dial();
    await vanish('silent');
    await used.send('a');
    const fresh = await dial();
    expect(await faults.reappear()).toBe(1);
    await used.send('b');
    expect([used.seen, fresh.seen]).toEqual([[], ['reset']]);
  });

  test('resets idle connections too, unless they are to stay', async () => {
    const { faults, dial, vanish } = twoHosts();
    const idle = await dial();
    await vanish('reset');
    expect(await faults.reappear()).toBe(0);
    expect(idle.seen).toEqual(['reset']);
  });
});
