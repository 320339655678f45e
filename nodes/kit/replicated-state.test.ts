import { expect, test } from 'vitest';
import { replicatedState } from './replicated-state.ts';

const piece = (value: unknown) => ({
  value,
  save() {
    return this.value;
  },
  load(saved: unknown) {
    this.value = saved;
  },
});

test('each piece gets back what it saved, whatever the order of the pieces', () => {
  const saved = replicatedState({ values: piece(1), replies: piece(2) }).save();
  const replies = piece(0);
  const values = piece(0);
  replicatedState({ replies, values }).load(saved);
  expect([values.value, replies.value]).toEqual([1, 2]);
});
