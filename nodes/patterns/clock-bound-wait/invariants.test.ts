import { expect, test } from 'vitest';
import { event, traceFrom } from '../trace.fixture.ts';
import { reportedTimesAreOver } from './invariants.ts';

const started = event('n1', 'started', { incarnation: 1 });
const told = (leftMs: number) => event('n1', 'time-told', { time: 7000, leftMs });

test('a time may be acknowledged when it has passed on every clock, and not before', () => {
  expect(reportedTimesAreOver.check(traceFrom(started, told(0))).kind).toBe('held');
  expect(reportedTimesAreOver.check(traceFrom(started, told(0), told(12.5)))).toMatchObject({
    kind: 'violated',
    summary:
      'n1 acknowledged a transaction of time 7000, 12.500 ms before that had passed on every clock',
  });
});

test('a store whose clocks promise nothing is not in doubt, a run without nodes is', () => {
  expect(reportedTimesAreOver.check(traceFrom(started)).kind).toBe('held');
  expect(reportedTimesAreOver.check(traceFrom()).kind).toBe('vacuous');
});
