import { expect, test } from 'vitest';
import type { NodeId } from '../../core/model/ids.ts';
import { seededRandom } from '../../core/random.ts';
import { networkFaults } from './faults.ts';

const [n1, n2, n3] = ['n1', 'n2', 'n3'] as [NodeId, NodeId, NodeId];

test.each([
  ['lose', 0],
  ['duplicate', 2],
] as const)('%s hits only the chosen pairs, until it is healed', (fault, copies) => {
  const faults = networkFaults([], seededRandom('1'));
  const messages = faults.links.messages!;
  messages.set(fault, 1, [{ from: n1, to: n2 }]);
  expect(faults.delaysMsOf(n1, n2)).toHaveLength(copies);
  expect(faults.delaysMsOf(n1, n3)).toEqual([0]);
  messages.set(fault, 0, []);
  expect(faults.delaysMsOf(n1, n2)).toEqual([0]);
  expect(messages.count(fault)).toBe(1);
});
