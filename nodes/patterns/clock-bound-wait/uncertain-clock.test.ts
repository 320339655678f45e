import { describe, expect, test } from 'vitest';
import { nodeIds, type NodeId } from '../../../src/core/model/ids.ts';
import { Simulation } from '../../../src/simulator/simulation.ts';
import type { Env } from '../../sdk/env.ts';
import { uncertainClockBugs } from './bugs.ts';
import { uncertainClock, type MakeUncertainClock, type UncertainClock } from './uncertain-clock.ts';

const ids = nodeIds(3) as [NodeId, NodeId, NodeId];
const statedErrorMs = 10;

/**
 * Three nodes that receive each other's clock readings after a millisecond, unless they are silent.
 */
async function threeClocks(part: MakeUncertainClock = uncertainClock) {
  const clocks = new Map<NodeId, UncertainClock>();
  const silent = new Set<NodeId>();
  const hosts = new Map<NodeId, Env>();
  const program = async (env: Env): Promise<void> => {
    hosts.set(env.node, env);
    const clock = part(env, {
      others: ids.filter((id) => id !== env.node),
      statedErrorMs,
      ask: (to, askedMs) =>
        silent.has(to) ||
        silent.has(env.node) ||
        env.after(1, () => {
          const wallMs = hosts.get(to)!.wallNow();
          env.after(1, () => clocks.get(env.node)!.receive(to, { askedMs, wallMs }));
        }),
    });
    clocks.set(env.node, clock);
  };
  const simulation = new Simulation({
    seed: 1,
    program,
    settings: { members: ids, bugs: [], options: {} },
  });
  simulation.startAll();
  await simulation.run(50);
  const errorMsOf = (node: NodeId): number => {
    const { earliestMs, latestMs } = clocks.get(node)!.interval()!;
    return (latestMs - earliestMs) / 2;
  };
  const isRight = (node: NodeId): boolean => {
    const { earliestMs, latestMs } = clocks.get(node)!.interval()!;
    const trueMs = simulation.clock(node).trueDate();
    return earliestMs <= trueMs && trueMs <= latestMs;
  };
  return { simulation, silent, clocks, errorMsOf, isRight };
}

describe('an uncertain clock', () => {
  test('is about as certain as the stated error where clocks agree', async () => {
    const { errorMsOf, isRight } = await threeClocks();
    for (const id of ids) {
      expect(isRight(id)).toBe(true);
      expect(errorMsOf(id)).toBeGreaterThan(statedErrorMs);
      expect(errorMsOf(id)).toBeLessThan(3 * statedErrorMs);
    }
  });

  test.each([-300_000, -60, 60, 300_000])(
    'has the true time in its interval while it is %d ms ahead itself',
    async (offsetMs) => {
      const { simulation, errorMsOf, isRight } = await threeClocks();
      simulation.clock(ids[0]).offset(offsetMs);
      for (let n = 0; n < 50; n++) {
        await simulation.run(37);
        expect(ids.filter((id) => !isRight(id))).toEqual([]);
      }
      expect(errorMsOf(ids[0])).toBeGreaterThan(60);
      expect(errorMsOf(ids[1])).toBeLessThan(50);
    },
  );

  test('has it too while its host is too fast, and becomes certain again', async () => {
    const { simulation, errorMsOf, isRight } = await threeClocks();
    simulation.clock(ids[0]).drift(1.25);
    await simulation.run(2000);
    expect(isRight(ids[0])).toBe(true);
    expect(errorMsOf(ids[0])).toBeGreaterThan(200);
    simulation.clock(ids[0]).heal();
    await simulation.run(200);
    expect(errorMsOf(ids[0])).toBeLessThan(50);
  });

  test('is less and less certain without a majority, and says nothing before it had one', async () => {
    const { simulation, silent, clocks, errorMsOf } = await threeClocks();
    silent.add(ids[0]);
    await simulation.run(2000);
    expect(errorMsOf(ids[0])).toBeGreaterThan(400);
    simulation.kill(ids[0]);
    simulation.start(ids[0]);
    await simulation.run(2000);
    expect(clocks.get(ids[0])!.interval()).toBeUndefined();
  });

  test('with constant-epsilon is as certain as ever when it is wrong', async () => {
    const { simulation, errorMsOf, isRight } = await threeClocks(
      uncertainClockBugs['constant-epsilon'].part,
    );
    simulation.clock(ids[0]).offset(60);
    await simulation.run(1000);
    expect(errorMsOf(ids[0])).toBe(statedErrorMs);
    expect(isRight(ids[0])).toBe(false);
  });
});
