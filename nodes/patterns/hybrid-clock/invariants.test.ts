import { describe, expect, test } from 'vitest';
import { event, traceFrom, type Untimed } from '../trace.fixture.ts';
import { timesComeFromDates } from './invariants.ts';

const started = event('n1', 'started', { incarnation: 1 });
const given = (node: string, time: number, date: number): Untimed =>
  event(node, 'dated-time-given', { time, date });
const judge = (...events: readonly Untimed[]) =>
  timesComeFromDates.check(traceFrom(started, ...events));

describe('times come from dates', () => {
  test('holds where a clock that is ahead takes others along, which count on', () => {
    const events = [given('n1', 5000, 5000), given('n2', 5001, 2000), given('n1', 5002, 4000)];
    expect(judge(...events).kind).toBe('held');
    expect(judge(...events, given('n2', 9000, 9000)).kind).toBe('held');
  });

  test('a time that is ahead of all dates is named', () => {
    expect(judge(given('n1', 5000, 5000), given('n2', 8000, 6000))).toMatchObject({
      kind: 'violated',
      summary: 'n2 gave an event time 8000, which is 2 ms after all that dates and counts explain',
    });
  });

  test('a run without such clocks is not in doubt, one without nodes is', () => {
    expect(judge().kind).toBe('held');
    expect(timesComeFromDates.check(traceFrom()).kind).toBe('vacuous');
  });
});
