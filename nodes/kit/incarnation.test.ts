import { expect, test } from 'vitest';
import { nextIncarnation } from './incarnation.ts';
import { simulatedNode } from '../../src/simulator/simulated-node.fixture.ts';

test('every start on a disk has a number of its own, power failures between them or not', async () => {
  const node = simulatedNode();
  const numbers: number[] = [];
  for (const how of ['kill', 'power-loss', 'power-loss', 'kill'] as const) {
    numbers.push(await node.settle(nextIncarnation(node.env().files)));
    node.restart(how);
  }
  expect(numbers).toEqual([1, 2, 3, 4]);
});
