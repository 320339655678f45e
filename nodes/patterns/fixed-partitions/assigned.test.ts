import { expect, test } from 'vitest';
import { nodeId } from '../../../src/core/model/ids.ts';
import { readAssigned, casValuesOf } from './assigned.ts';

const [n4, n5] = [nodeId(4), nodeId(5)] as const;

test('each state of a partition has another value, even with the same owner', () => {
  const first = casValuesOf({ from: { start: 'a', change: 0 }, owner: n4 });
  expect(first).toEqual({ from: null, to: '1 n4' });
  const offered = casValuesOf({ from: readAssigned('a', first.to), owner: n4, to: n5 });
  expect(offered).toEqual({ from: '1 n4', to: '2 n4>n5' });
  const kept = casValuesOf({ from: readAssigned('a', offered.to), owner: n4 });
  expect(kept).toEqual({ from: '2 n4>n5', to: '3 n4' });
});
