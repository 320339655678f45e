import { expect, test } from 'vitest';
import type { IsolationCycle } from '../../../src/core/findings/isolation.ts';
import { judged, overlapping } from '../check.fixture.ts';

/** An append, a chain of 150 transactions that depend on it, and a read that misses it. */
async function stepsOf(clientOf: (at: number) => number, lastRead: string): Promise<string[]> {
  const chain = Array.from({ length: 150 }, (_, at) => `r k${at} [1], append k${at + 1} 1`);
  const lines = ['append x 1, append k0 1', ...chain, lastRead, 'r x [1]'].flatMap((mops, at) => [
    `${clientOf(at)} ok: ${mops}`,
    `${clientOf(at)}`,
  ]);
  const { findings } = await judged('list-append', overlapping(lines));
  return (findings[0]!.details as IsolationCycle).steps.map(({ because }) => because);
}

test('real time is one step, however much happened meanwhile', async () => {
  expect(await stepsOf((at) => at, 'r x []')).toEqual(['rw', 'realtime']);
});

test('so is the order of a client', async () => {
  expect(await stepsOf(() => 0, 'r x []')).toEqual(['rw', 'process']);
});

test('a cycle of data alone keeps its steps, because it proves more', async () => {
  expect(await stepsOf((at) => at, 'r k150 [1], r x []')).toHaveLength(152);
});
