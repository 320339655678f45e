import { expect, test } from 'vitest';
import { targetLabelOf, sidesOf } from './fault-aim.ts';

test('an aim is a keyword, a node, or a keyword within a role', () => {
  expect(targetLabelOf({ target: 'one', order: ['n2', 'n1'] })).toBe('one');
  expect(targetLabelOf({ target: 'one', role: 'api', order: ['api-2', 'api-1'] })).toBe('api-2');
  expect(targetLabelOf({ shape: 'halves', role: 'etcd' })).toBe('etcd:halves');
  expect(targetLabelOf(null)).toBe('');
});

test('an aim is the fallback that was taken, not the role that was drawn', () => {
  const fallback = { target: 'one', role: 'db', order: ['db'] };
  const drawn = { target: 'all', role: 'api', order: ['api-1'], fallbacks: [fallback] };
  expect(targetLabelOf({ ...drawn, evidence: { target: 'one', role: 'db' } })).toBe('db');
  expect(targetLabelOf(drawn)).toBe('api-1');
});

test('a fault of all listed nodes names them, because the list may omit others', () => {
  expect(targetLabelOf({ target: 'all', order: ['n2'] })).toBe('n2');
  expect(targetLabelOf({ target: 'all', role: 'db', order: ['db-2', 'db-1'] })).toBe('db-1 db-2');
  expect(targetLabelOf({ target: 'all', order: 'abcdef'.split('') })).toBe('6 nodes');
});

test('groups are the sides of a partition only if no other node is isolated', () => {
  const groups = [['a'], ['b']];
  expect(sidesOf({ groups, order: ['b', 'a'] })).toEqual(groups);
  expect(sidesOf({ groups, order: ['b', 'a', 'c'] })).toBeUndefined();
});

test('a partition within a role has sides only if it divides the role', () => {
  const order = ['a', 'b', 'c'];
  const cut = ['a→b', 'b→a', 'a→c', 'c→a'];
  expect(sidesOf({ evidence: { order, cut } })).toEqual([['a'], ['b', 'c']]);
  expect(sidesOf({ evidence: { order, cut: cut.slice(0, 2) } })).toBeUndefined();
});
