import { expect, test } from 'vitest';
import { focusStartUs } from './scene-focus.ts';

const at = (...seconds: number[]) =>
  seconds.map((each) => ({ startUs: each * 1e6, endUs: each * 1e6 }));

test('a clue from minutes before does not widen the picture, but an operation does', () => {
  expect(focusStartUs({ calls: at(200, 202), events: [], clues: at(3) })).toBe(195e6);
  expect(focusStartUs({ calls: at(200, 20), events: [], clues: at(3) })).toBe(15e6);
});

test('a finding without operations is at its last event, or else at its last clue', () => {
  expect(focusStartUs({ calls: [], events: at(3, 200), clues: at(300) })).toBe(195e6);
  expect(focusStartUs({ calls: [], events: [], clues: at(3, 100) })).toBe(95e6);
});
