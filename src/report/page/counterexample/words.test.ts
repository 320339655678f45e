import { expect, test } from 'vitest';
import { counterexampleNotes } from './words.ts';

const found = {
  model: 'register',
  key: undefined,
  operations: [],
  initial: 'null',
  partials: [{ steps: [], stuck: [{ place: 0, why: 'cannot take effect here' }] }],
  exhaustive: true,
  blocked: 0,
  smallest: true,
  operationsLeftOut: 0,
};

test('a small counterexample whose orders have all been tried needs no remark', () => {
  expect(counterexampleNotes(found)).toEqual([]);
});

test('notes say what the budget cut short and what is not drawn', () => {
  expect(
    counterexampleNotes({ ...found, exhaustive: false, smallest: false, operationsLeftOut: 2 }),
  ).toEqual([
    expect.stringContaining('before the smallest contradiction was found'),
    expect.stringContaining('there may be longer ones'),
    expect.stringContaining('2 operations more'),
  ]);
});

test('without any order, the note says so and does not mention longer ones', () => {
  expect(counterexampleNotes({ ...found, partials: [], exhaustive: false })).toEqual([
    expect.stringContaining('No order is shown'),
  ]);
});
