import { describe, expect, test } from 'vitest';
import {
  simulatedNode,
  type SimulatedNode,
} from '../../../src/simulator/simulated-node.fixture.ts';
import { DiskDamaged } from '../../sdk/small-file.ts';
import { lamportClockBugs } from './bugs.ts';
import { openLamportClock, type OpenLamportClock } from './lamport-clock.ts';

const open = (node: SimulatedNode, how: OpenLamportClock = openLamportClock) =>
  node.settle(how(node.env()));

/** The time of the first event after a restart, with 7 given and 12,345 received before it. */
async function timeAfterRestart(how: OpenLamportClock): Promise<number> {
  const node = simulatedNode();
  const clock = await open(node, how);
  for (let n = 0; n < 7; n++) clock.tick();
  await node.settle(clock.receive(12_345));
  node.restart('power-loss');
  return (await open(node, how)).tick();
}

describe('lamport clock', () => {
  test('each event has the next time', async () => {
    const node = simulatedNode();
    const clock = await open(node);
    expect(clock.now).toBe(0);
    expect([clock.tick(), clock.tick(), clock.tick()]).toEqual([1, 2, 3]);
    expect(clock.now).toBe(3);
  });

  test('an event after a message has a higher time than the message', async () => {
    const node = simulatedNode();
    const clock = await open(node);
    await node.settle(clock.receive(50));
    expect(clock.tick()).toBe(51);
  });

  test('a message of an older time changes nothing', async () => {
    const node = simulatedNode();
    const clock = await open(node);
    await node.settle(clock.receive(50));
    await node.settle(clock.receive(8));
    expect(clock.tick()).toBe(51);
  });

  test('no time is given twice, whenever the power fails', async () => {
    for (let steps = 0; steps < 20; steps++) {
      const node = simulatedNode();
      const clock = await open(node);
      void clock.receive(2_000_000).then(() => clock.tick());
      for (let step = 0; step < steps; step++) await node.simulation.time.step(1000);
      const given = clock.now;
      node.restart('power-loss');
      expect((await open(node)).tick()).toBeGreaterThan(given);
    }
    expect(await timeAfterRestart(openLamportClock)).toBeGreaterThan(12_345);
  });

  test('one flipped bit in the file keeps the node from starting', async () => {
    const node = simulatedNode();
    (await open(node)).tick();
    node.folder.file('lamport-clock').flipBit(100);
    await expect(open(node)).rejects.toThrow(DiskDamaged);
    node.folder.file('lamport-clock').flipBit(100);
    expect((await open(node)).now).toBeGreaterThan(0);
  });
});

describe('planted bugs', () => {
  test('no-max-on-receive goes on counting from its own events', async () => {
    const node = simulatedNode();
    const clock = await open(node, lamportClockBugs['no-max-on-receive'].part);
    await node.settle(clock.receive(50));
    expect(clock.tick()).toBe(1);
  });

  test('reset-on-restart gives times again that it gave before', async () => {
    expect(await timeAfterRestart(lamportClockBugs['reset-on-restart'].part)).toBe(1);
  });
});
