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

test('a pass excuses the earlier and the later failures at its node', () => {
  expect(after([n2, 'failed'], [n2], [n2, 'failed']).failing).toEqual([]);
});
