import { expect, test } from 'vitest';
import { withMembers } from './with-members.ts';

test('replaces members, and other getters stay live', () => {
  let count = 0;
  const counter = {
    get count() {
      return count;
    },
    add: (by: number) => void (count += by),
  };
  const doubled = withMembers(counter, { add: (by) => counter.add(2 * by) });
  doubled.add(2);
  expect([doubled.count, counter.count]).toEqual([4, 4]);
  counter.add(1);
  expect([doubled.count, { ...counter }.count]).toEqual([5, 5]);
});
