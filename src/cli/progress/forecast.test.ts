import { expect, test } from 'vitest';
import { steadyShare, timeText } from './bar.ts';
import { Forecast } from './forecast.ts';

function forecastAfter(...notes: [work: number | undefined, seconds: number][]): Forecast {
  const forecast = new Forecast();
  for (const [work, seconds] of notes) forecast.note(work, seconds);
  return forecast;
}

test('the time left follows the pace of the steps, and not that of the set-up', () => {
  expect(forecastAfter([100, 50], [80, 90]).secondsLeft(90)).toBe(160);
});

test('there is no estimate before the pace is known', () => {
  expect(forecastAfter([100, 0], [96, 30]).secondsLeft(30)).toBeUndefined();
});

test('it counts down during a step and during phases without an estimate, but not below 0', () => {
  const forecast = forecastAfter([100, 0], [80, 20], [80, 25], [undefined, 30]);
  expect([30, 500].map((seconds) => forecast.secondsLeft(seconds))).toEqual([70, 0]);
});

test('work that a sweep learns of adds time, and does not undo what was done', () => {
  expect(forecastAfter([100, 0], [80, 20], [200, 20]).secondsLeft(20)).toBe(200);
});

test('the bar never moves back', () => {
  const shareOf = steadyShare();
  expect([shareOf(0), shareOf(10, 30), shareOf(11, 300), shareOf(50, 50)]).toEqual([
    0, 0.25, 0.25, 0.5,
  ]);
});

test.each([
  [undefined, undefined, '7 s'],
  [500, undefined, '7 s, about 9 min left'],
  [500, 30, '7 s, at most 30 s left'],
  [0, undefined, '7 s, nearly done'],
])('an estimate of %s s within a limit of %s s reads %s', (estimate, limit, text) => {
  expect(timeText(7, estimate, limit)).toBe(text);
});
