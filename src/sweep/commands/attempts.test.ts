import { expect, test } from 'vitest';
import type { NodeId } from '../../core/model/ids.ts';
import { Attempts } from './attempts.ts';
import type { TestCommand } from './template.ts';

const command: TestCommand = { name: 'stress', kind: 'serial_driver', words: ['stress'] };
const [n1, n2] = ['n1', 'n2'] as [NodeId, NodeId];

function after(...runs: [node: NodeId, failure?: string][]) {
  const attempts = new Attempts();
  for (const [node, failure] of runs) attempts.add({ command, node, failure });
  return attempts;
}

test('a pass at one node does not excuse the failures at another', () => {
  const attempts = after([n2, 'failed'], [n1], [n2, 'failed']);
  expect(attempts.failing.map(({ node }) => node)).toEqual([n2, n2]);
  expect(attempts.nodesPassed(command, [n1, n2])).toBe(1);
});

test('a pass ends the failures at its node, and those after it are relapses', () => {
  const attempts = after([n2, 'failed'], [n2], [n2, 'failed again'], [n2]);
  expect(attempts.failing).toEqual([]);
  expect(attempts.relapses.map(({ failure }) => failure)).toEqual(['failed again']);
  expect(attempts.runsAfterPass(command)).toBe(2);
  expect(attempts.streakOf(command)).toBe(1);
});
