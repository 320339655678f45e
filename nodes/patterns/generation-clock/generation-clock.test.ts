import { describe, expect, test } from 'vitest';
import { nodeId } from '../../../src/core/model/ids.ts';
import {
  simulatedNode,
  type SimulatedNode,
} from '../../../src/simulator/simulated-node.fixture.ts';
import { DiskDamaged } from '../../sdk/small-file.ts';
import { generationClockBugs } from './bugs.ts';
import { generation, noGeneration, type Generation } from './generation.ts';
import {
  openGenerationClock,
  type GenerationClock,
  type OpenGenerationClock,
} from './generation-clock.ts';

const n2 = nodeId(2);
const g = generation;

const open = (
  node: SimulatedNode,
  how: OpenGenerationClock = openGenerationClock,
  newestInLog = noGeneration,
) => node.settle(how(node.env(), newestInLog));

/** Enters generation 5 and votes in it, loses power, restarts, and returns the clock it opens. */
async function afterRestart(how: OpenGenerationClock): Promise<GenerationClock> {
  const node = simulatedNode();
  const clock = await open(node, how);
  await node.settle(clock.enterAndVote(g(5), n2));
  node.restart('power-loss');
  return open(node, how);
}

describe('generation clock', () => {
  test('a new node is in generation 0 and has not voted', async () => {
    const clock = await open(simulatedNode());
    expect([clock.current, clock.votedFor]).toEqual([0, undefined]);
  });

  test('generation and vote survive a power failure', async () => {
    const clock = await afterRestart(openGenerationClock);
    expect([clock.current, clock.votedFor]).toEqual([5, n2]);
  });

  test('a new generation begins without a vote', async () => {
    const node = simulatedNode();
    const clock = await open(node);
    await node.settle(clock.enterAndVote(g(5), n2));
    await node.settle(clock.enter(g(6)));
    expect([clock.current, clock.votedFor]).toEqual([6, undefined]);
  });

  test('a generation is on disk before it is used: no power failure takes it back', async () => {
    for (let steps = 0; steps < 20; steps++) {
      const node = simulatedNode();
      const clock = await open(node);
      await node.settle(clock.enter(g(4)));
      void clock.enterAndVote(g(5), n2);
      for (let step = 0; step < steps; step++) await node.simulation.time.step(1000);
      const used = clock.current;
      node.restart('power-loss');
      expect((await open(node)).current).toBeGreaterThanOrEqual(used);
    }
  });

  test('entered generations and votes are traced, and the generation at the start too', async () => {
    const node = simulatedNode();
    await node.settle((await open(node)).enterAndVote(g(5), n2));
    node.restart('kill');
    await open(node);
    expect(node.simulation.trace).toMatchObject([
      { event: 'generation-entered', generation: 0 },
      { event: 'generation-entered', generation: 5 },
      { event: 'vote-granted', generation: 5, to: n2 },
      { event: 'generation-entered', generation: 5 },
    ]);
  });

  test('one flipped bit in the file, whichever it is, keeps the node from starting', async () => {
    const node = simulatedNode();
    await node.settle((await open(node)).enterAndVote(g(5), n2));
    const bits = node.folder.read('generation')!.length * 8;
    for (let bit = 0; bit < bits; bit++) {
      node.folder.file('generation').flipBit(bit);
      await expect(open(node)).rejects.toThrow(DiskDamaged);
      node.folder.file('generation').flipBit(bit);
    }
  });

  test('a message is older, current or newer', async () => {
    const node = simulatedNode();
    const clock = await open(node);
    await node.settle(clock.enter(g(5)));
    expect([4, 5, 6].map((n) => clock.ageOf(g(n))())).toEqual(['older', 'current', 'newer']);
  });

  test('a message is compared when it takes effect, not when it arrived', async () => {
    const node = simulatedNode();
    const clock = await open(node);
    const age = clock.ageOf(g(5));
    await node.settle(clock.enter(g(6)));
    expect(age()).toBe('older');
  });

  test('a ballot that is older than the log has been lost, and keeps the node from starting', async () => {
    const node = simulatedNode();
    await expect(open(node, openGenerationClock, g(5))).rejects.toThrow(DiskDamaged);
    await node.settle((await open(node)).enter(g(5)));
    expect((await open(node, openGenerationClock, g(5))).current).toBe(5);
  });
});

describe('planted bugs', () => {
  test('generation-in-memory forgets the generation in a restart', async () => {
    const clock = await afterRestart(generationClockBugs['generation-in-memory'].part);
    expect([clock.current, clock.votedFor]).toEqual([0, undefined]);
  });

  test('no-fencing remembers the generation, but accepts older messages as current', async () => {
    const clock = await afterRestart(generationClockBugs['no-fencing'].part);
    const ages = [4, 5, 6].map((n) => clock.ageOf(n as Generation)());
    expect([clock.current, ...ages]).toEqual([5, 'current', 'current', 'newer']);
  });

  test('generation-from-log-only forgets a generation without entries in a restart', async () => {
    const node = simulatedNode();
    const { part } = generationClockBugs['generation-from-log-only'];
    await node.settle((await open(node, part, g(4))).enterAndVote(g(5), n2));
    node.restart('kill');
    const clock = await open(node, part, g(4));
    expect([clock.current, clock.votedFor]).toEqual([4, undefined]);
  });

  test('check-then-apply-late goes by the generation at the arrival', async () => {
    const node = simulatedNode();
    const clock = await open(node, generationClockBugs['check-then-apply-late'].part);
    const age = clock.ageOf(g(5));
    await node.settle(clock.enter(g(6)));
    expect(age()).toBe('newer');
  });
});
