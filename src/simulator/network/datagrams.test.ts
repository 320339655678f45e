import { describe, expect, test } from 'vitest';
import { nodeIds, type NodeId } from '../../core/model/ids.ts';
import { Simulation } from '../simulation.ts';
import type { NetworkProcess } from './medium.ts';

const [n1, n2] = nodeIds(2) as [NodeId, NodeId];

/** n2 listens at port 7; `send` sends a datagram there from n1. */
async function listening(latencyMsMax = 0.5) {
  const received: string[] = [];
  const processes = new Map<NodeId, NetworkProcess>();
  const simulation = new Simulation({
    seed: 1,
    conditions: { latencyMsMin: 0.1, latencyMsMax },
    settings: { members: [n1, n2], bugs: [], options: {} },
    program: async ({ node }, _, process) => void processes.set(node, process),
  });
  simulation.startAll();
  const { datagrams } = simulation.network;
  const bind = (name: string): (() => void) =>
    datagrams.bind(processes.get(n2)!, 7, ({ bytes }) =>
      received.push(`${name} ${Buffer.from(bytes).toString()}`),
    );
  const close = bind('a');
  const send = (text: string, group?: string): void =>
    datagrams.send(
      { bytes: Buffer.from(text), from: { host: n1, port: 9 }, group },
      { host: n2, port: 7 },
    );
  return { simulation, received, send, bind, close };
}

describe('a datagram', () => {
  test('arrives at the port that is open, and is lost at one that is closed', async () => {
    const { simulation, received, send, close } = await listening();
    send('1');
    await simulation.run(10);
    close();
    send('2');
    await simulation.run(10);
    expect(received).toEqual(['a 1']);
  });

  test('may overtake others, but none is lost without a fault', async () => {
    const { simulation, received, send } = await listening(20);
    const sent = Array.from({ length: 20 }, (_, i) => `a ${i}`);
    for (const text of sent) {
      send(text.slice(2));
      await simulation.run(1);
    }
    await simulation.run(100);
    expect(received).not.toEqual(sent);
    expect(received.toSorted()).toEqual(sent.toSorted());
  });

  test.each([
    { kind: 'blackhole' },
    { kind: 'disconnect' },
    { kind: 'reset', afterMs: 1 },
  ] as const)('is lost during $kind, and passes after it', async (fault) => {
    const { simulation, received, send } = await listening();
    simulation.network.install(n1, n2, fault);
    send('1');
    await simulation.run(10);
    simulation.network.heal(n1, n2);
    send('2');
    await simulation.run(10);
    expect(received).toEqual(['a 2']);
  });

  test('is delayed by a slow link, and by no fault of the other direction', async () => {
    const { simulation, received, send } = await listening();
    simulation.network.install(n1, n2, { kind: 'delay', latencyMs: 100, jitterMs: 10 });
    simulation.network.install(n2, n1, { kind: 'disconnect' });
    send('1');
    await simulation.run(89);
    expect(received).toEqual([]);
    await simulation.run(22);
    expect(received).toEqual(['a 1']);
    expect(simulation.network.traffic.between([n1, n2])).toEqual([
      { from: n1, to: n2, protocol: 'udp', port: 7 },
    ]);
  });

  test('is lost by chance on a flaky link, however small it is', async () => {
    const { simulation, received, send } = await listening();
    simulation.network.install(n1, n2, { kind: 'break', afterBytes: 4000 });
    for (let i = 0; i < 1000; i++) send('1');
    await simulation.run(10);
    expect(received.length / 1000).toBeCloseTo(0.8, 1);
  });

  test('to a group reaches all sockets at the port, and one to the host the last', async () => {
    const { simulation, received, send, bind } = await listening();
    bind('b');
    send('1', '239.0.0.1');
    await simulation.run(10);
    send('2');
    await simulation.run(10);
    expect(received).toEqual(['a 1', 'b 1', 'b 2']);
  });

  test('does not reach a process that has ended', async () => {
    const { simulation, received, send } = await listening();
    simulation.kill(n2);
    simulation.start(n2);
    send('1');
    await simulation.run(10);
    expect(received).toEqual([]);
  });
});
