import { describe, expect, test } from 'vitest';
import type { Env } from '../../../nodes/sdk/env.ts';
import type { Connection } from '../../../nodes/sdk/network.ts';
import { nodeIds, type NodeId } from '../../core/model/ids.ts';
import type { LinkFault } from '../../core/seams/runtime.ts';
import { Simulation } from '../simulation.ts';
import type { Delivery } from '../../runtimes/delivery.ts';

const [n1, n2] = nodeIds(2) as [NodeId, NodeId];

/** Two nodes with a connection from n1 to n2; both record what they receive, and when. */
async function connectedPair(lossesPerHour = 0) {
  const received: string[] = [];
  const arrivedMs: number[] = [];
  const deliveries: Delivery[] = [];
  let env!: Env;
  let acceptor: Connection | undefined;
  const simulation = new Simulation({
    seed: 1,
    conditions: { latencyMsMin: 1, latencyMsMax: 1, lossesPerHour },
    settings: { members: [n1, n2], bugs: [], options: {} },
    async program(given) {
      if (given.node === n1) env = given;
      else
        await given.network.listen((connection) => {
          acceptor = connection;
          return eventsOf(n2);
        });
    },
  });
  simulation.network.onDelivery = (delivery) => deliveries.push(delivery);
  const eventsOf = (node: NodeId) => ({
    opened: () => received.push(`${node}: opened`),
    frame({ kind }: { kind: string }) {
      received.push(`${node}: ${kind}`);
      arrivedMs.push(simulation.time.nowMs);
    },
    closed: (why: string) => received.push(`${node}: ${why}`),
  });
  simulation.startAll();
  const dial = () => env.network.connect(n2, eventsOf(n1));
  const dialler = dial();
  await simulation.run(10);
  received.length = 0;
  return {
    simulation,
    received,
    deliveries,
    /** When each frame arrived, relative to `sinceMs`. */
    arrivedAfter: (sinceMs: number) => arrivedMs.map((ms) => ms - sinceMs),
    dial,
    send: (kind: string) => dialler.send({ kind }),
    sendBack: (kind: string) => acceptor!.send({ kind }),
    install: (fault: LinkFault) => simulation.network.install(n1, n2, fault),
    heal: () => simulation.network.heal(n1, n2),
  };
}

describe('a blackhole', () => {
  test('drops frames silently in one direction, also on connections that are opened later', async () => {
    const { simulation, received, dial, send, sendBack, install } = await connectedPair();
    install({ kind: 'blackhole' });
    send('a');
    sendBack('b');
    const later = dial();
    await simulation.run(1000);
    later.send({ kind: 'c' });
    await simulation.run(1000);
    expect(received).toEqual(['n1: b', 'n1: opened']);
  });

  test('drops frames that were in flight when it was installed', async () => {
    const { simulation, received, send, install } = await connectedPair();
    send('a');
    install({ kind: 'blackhole' });
    await simulation.run(1000);
    expect(received).toEqual([]);
  });

  test('resets the connections that lost a frame when it is healed; new ones work', async () => {
    const { simulation, received, dial, send, install, heal } = await connectedPair();
    install({ kind: 'blackhole' });
    send('a');
    await simulation.run(10);
    heal();
    expect(received).toEqual(['n1: reset', 'n2: reset']);
    const later = dial();
    await simulation.run(10);
    later.send({ kind: 'b' });
    await simulation.run(10);
    expect(received.slice(2)).toEqual(['n1: opened', 'n2: b']);
  });
});

describe('a disconnected link', () => {
  test('closes the connections that were dialled over it and refuses new ones', async () => {
    const { simulation, received, dial, install } = await connectedPair();
    install({ kind: 'disconnect' });
    await simulation.run(10);
    expect(received).toEqual(['n1: closed by the link', 'n2: closed by the link']);
    dial();
    await simulation.run(10);
    expect(received.slice(2)).toEqual(['n1: refused']);
  });

  test('does not affect connections that were dialled in the other direction', async () => {
    const { simulation, received, send, sendBack } = await connectedPair();
    simulation.network.install(n2, n1, { kind: 'disconnect' });
    send('a');
    sendBack('b');
    await simulation.run(10);
    expect(received).toEqual(['n2: a', 'n1: b']);
  });

  test('accepts connections again once it is healed', async () => {
    const { simulation, received, dial, install, heal } = await connectedPair();
    install({ kind: 'disconnect' });
    heal();
    await simulation.run(10);
    dial();
    await simulation.run(10);
    expect(received.at(-1)).toBe('n1: opened');
  });
});

describe('a resetting link', () => {
  test('drops the first frame and resets the connection after the given time', async () => {
    const { simulation, received, send, install } = await connectedPair();
    install({ kind: 'reset', afterMs: 50 });
    send('a');
    await simulation.run(50);
    expect(received).toEqual([]);
    await simulation.run(2);
    expect(received).toEqual(['n1: reset', 'n2: reset']);
  });

  test('does not affect idle connections or the other direction', async () => {
    const { simulation, received, sendBack, install } = await connectedPair();
    install({ kind: 'reset', afterMs: 0 });
    sendBack('b');
    await simulation.run(1000);
    expect(received).toEqual(['n1: b']);
  });

  test('also resets a connection on a response, whichever end dialled it', async () => {
    const { simulation, received, sendBack } = await connectedPair();
    simulation.network.install(n2, n1, { kind: 'reset', afterMs: 0 });
    sendBack('b');
    await simulation.run(10);
    expect(received).toEqual(['n1: reset', 'n2: reset']);
  });
});

describe('a breaking link', () => {
  test('resets a connection at the frame that exceeds its bytes, and loses that frame', async () => {
    const { simulation, received, send, install } = await connectedPair();
    install({ kind: 'break', afterBytes: 35 });
    for (let n = 0; n < 4; n++) send('');
    await simulation.run(10);
    expect(received).toEqual(['n2: ', 'n2: ', 'n2: ', 'n1: reset', 'n2: reset']);
  });

  test('counts anew for each connection, and only what is sent its way', async () => {
    const { simulation, received, dial, send, sendBack, install } = await connectedPair();
    install({ kind: 'break', afterBytes: 15 });
    send('');
    for (let n = 0; n < 4; n++) sendBack('');
    await simulation.run(10);
    const later = dial();
    await simulation.run(10);
    later.send({ kind: '' });
    await simulation.run(10);
    expect(received.filter((each) => each.endsWith('reset'))).toEqual([]);
    expect(received.filter((each) => each === 'n2: ')).toHaveLength(2);
  });
});

describe('a slow link', () => {
  test('delays frames in one direction only', async () => {
    const { simulation, send, sendBack, install, arrivedAfter } = await connectedPair();
    const { nowMs } = simulation.time;
    install({ kind: 'delay', latencyMs: 100, jitterMs: 0 });
    send('a');
    sendBack('b');
    await simulation.run(200);
    expect(arrivedAfter(nowMs)).toEqual([1, 101]);
  });

  test('keeps the order within a connection despite jitter and healing', async () => {
    const { simulation, received, send, install, heal } = await connectedPair();
    install({ kind: 'delay', latencyMs: 100, jitterMs: 100 });
    const sent = Array.from({ length: 20 }, (_, n) => `${n}`);
    for (const each of sent.slice(0, 10)) send(each);
    heal();
    for (const each of sent.slice(10)) send(each);
    await simulation.run(1000);
    expect(received).toEqual(sent.map((each) => `n2: ${each}`));
  });

  test('takes time for every byte when its bandwidth is limited', async () => {
    const { simulation, send, install, arrivedAfter } = await connectedPair();
    const { nowMs } = simulation.time;
    install({ kind: 'limit', kilobytesPerSec: 1 });
    send('x'.repeat(1000 - '{"kind":""}'.length));
    await simulation.run(2000);
    expect(arrivedAfter(nowMs)).toEqual([1001]);
  });

  test('sends what waits for bandwidth one after the other, and all at once when it is healed', async () => {
    const { simulation, send, install, heal, arrivedAfter } = await connectedPair();
    const { nowMs } = simulation.time;
    install({ kind: 'limit', kilobytesPerSec: 1 });
    for (let n = 0; n < 4; n++) send('x'.repeat(1000 - '{"kind":""}'.length));
    await simulation.run(2500);
    heal();
    send('');
    await simulation.run(10);
    expect(arrivedAfter(nowMs)).toEqual([1001, 2001, 2500, 2500, 2501]);
  });

  test('lets nothing overtake what was sent before it was slow', async () => {
    const { simulation, received, send, install, heal } = await connectedPair();
    send('a');
    install({ kind: 'delay', latencyMs: 100, jitterMs: 0 });
    send('b');
    heal();
    await simulation.run(10);
    expect(received).toEqual(['n2: a', 'n2: b']);
  });

  test('waits between slices', async () => {
    const { simulation, send, install, arrivedAfter } = await connectedPair();
    const { nowMs } = simulation.time;
    install({ kind: 'slice', bytesAverage: 10, bytesVariation: 0, delayUs: 1000 });
    send('x'.repeat(100 - '{"kind":""}'.length));
    await simulation.run(2000);
    expect(arrivedAfter(nowMs)).toEqual([10]);
  });
});

describe('a simulated network', () => {
  test('replaces a fault by another of its kind, and adds to those of other kinds', async () => {
    const { simulation, received, send, install } = await connectedPair();
    install({ kind: 'delay', latencyMs: 1000, jitterMs: 0 });
    install({ kind: 'delay', latencyMs: 5, jitterMs: 0 });
    send('a');
    await simulation.run(10);
    install({ kind: 'blackhole' });
    send('b');
    simulation.network.heal(n1, n2, ['delay']);
    await simulation.run(10);
    expect(received).toEqual(['n2: a']);
  });

  test('loses connections as often as its conditions say, and none on a quiet host', async () => {
    const lossy = await connectedPair(3600);
    await lossy.simulation.run(60_000);
    expect(lossy.received).toEqual(['n1: reset', 'n2: reset']);
    const quiet = await connectedPair();
    await quiet.simulation.run(3_600_000);
    expect(quiet.received).toEqual([]);
  });

  test('reports for each frame when it arrived, or that it was lost', async () => {
    const { simulation, deliveries, send, sendBack, install } = await connectedPair();
    const sentMs = simulation.time.nowMs;
    install({ kind: 'blackhole' });
    send('a');
    sendBack('b');
    await simulation.run(10);
    expect(deliveries).toEqual([
      { from: n1, to: n2, sentMs, arrivedMs: undefined, frame: { kind: 'a' } },
      { from: n2, to: n1, sentMs, arrivedMs: sentMs + 1, frame: { kind: 'b' } },
    ]);
  });
});
