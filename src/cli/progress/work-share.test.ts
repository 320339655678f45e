import { expect, test } from 'vitest';
import { timeText } from './bar.ts';
import { WorkShare } from './work-share.ts';

function sharesAfter(...notes: (number | undefined)[]): number[] {
  const share = new WorkShare();
  return notes.map((workLeft) => {
    share.note(workLeft);
    return share.value;
  });
}

test('the share follows the work, and stands still in phases without an estimate', () => {
  expect(sharesAfter(undefined, 100, 80, undefined, 0)).toEqual([0, 0, 0.2, 0.2, 1]);
});

test('the share never moves back when a sweep learns of more work', () => {
  expect(sharesAfter(100, 80, 180, 100)).toEqual([0, 0.2, 0.2, 0.5]);
});

test.each([
  [undefined, undefined, '7 s'],
  [500, undefined, '7 s, about 9 min left'],
  [500, 30, '7 s, at most 30 s left'],
  [0, undefined, '7 s, nearly done'],
])('an estimate of %s s within a limit of %s s reads %s', (estimate, limit, text) => {
  expect(timeText(7, estimate, limit)).toBe(text);
});
