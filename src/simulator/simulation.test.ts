import { describe, expect, test } from 'vitest';
import type { Env } from '../../nodes/sdk/env.ts';
import { nodeIds, type NodeId } from '../core/model/ids.ts';
import { Simulation } from './simulation.ts';

const [n1, n2] = nodeIds(2) as [NodeId, NodeId];

/** Two nodes: n1 connects to n2 and records what it receives; n2 echoes every frame. */
function echoCluster(seed = 1) {
  const received: string[] = [];
  let send = (_kind: string): void => {};
  const program = async (env: Env): Promise<void> => {
    if (env.node === n2)
      return env.network.listen((connection) => ({
        frame: (frame) => void connection.send(frame),
        closed: () => received.push('n2: closed'),
      }));
    const connection = env.network.connect(n2, {
      opened: () => received.push('opened'),
      frame: ({ kind }) => received.push(kind),
      closed: (why) => received.push(`closed: ${why}`),
    });
    send = (kind) => void connection.send({ kind });
  };
  const settings = { members: [n1, n2], bugs: [], options: {} };
  const simulation = new Simulation({ seed, program, settings });
  simulation.start(n2);
  simulation.start(n1);
  return { simulation, received, send: (kind: string) => send(kind) };
}

describe('a simulation', () => {
  test('delivers frames in order, after some time', async () => {
    const { simulation, received, send } = echoCluster();
    await simulation.run(10);
    for (const kind of ['a', 'b', 'c']) send(kind);
    expect(received).toEqual(['opened']);
    await simulation.run(10);
    expect(received).toEqual(['opened', 'a', 'b', 'c']);
  });

  test('drops frames silently in the direction that is cut, and resets the connection on healing', async () => {
    const { simulation, received, send } = echoCluster();
    await simulation.run(10);
    simulation.network.cut(n2, n1);
    send('a');
    await simulation.run(1000);
    expect(received).toEqual(['opened']);
    simulation.network.heal(n2, n1);
    await simulation.run(10);
    expect(received).toEqual(['opened', 'closed: reset', 'n2: closed']);
  });

  test('keeps a connection open whose link was cut while nothing was sent', async () => {
    const { simulation, received, send } = echoCluster();
    await simulation.run(10);
    simulation.network.cut(n1, n2);
    simulation.network.heal(n1, n2);
    send('a');
    await simulation.run(10);
    expect(received).toEqual(['opened', 'a']);
  });

  test('closes the connections of a killed node', async () => {
    const { simulation, received, send } = echoCluster();
    await simulation.run(10);
    send('a');
    simulation.kill(n2);
    await simulation.run(10);
    expect(received).toEqual(['opened', 'closed: closed by the other end']);
  });

  test('refuses connections to a dead node', async () => {
    const { simulation, received } = echoCluster();
    simulation.kill(n2);
    await simulation.run(10);
    expect(received).toEqual(['closed: refused']);
  });

  test('lets a paused node continue where it stopped', async () => {
    const { simulation, received, send } = echoCluster();
    await simulation.run(10);
    simulation.pause(n2);
    send('a');
    await simulation.run(1000);
    expect(received).toEqual(['opened']);
    simulation.resume(n2);
    await simulation.run(10);
    expect(received).toEqual(['opened', 'a']);
  });

  test('skips idle time', async () => {
    const { simulation } = echoCluster();
    await simulation.run(1e9);
    expect(simulation.time.nowMs).toBe(1e9);
  });

  test('throws when a condition does not hold within the limit', async () => {
    const { simulation } = echoCluster();
    await expect(simulation.runUntil(() => false, 100)).rejects.toThrow('not within 100 ms');
  });
});
