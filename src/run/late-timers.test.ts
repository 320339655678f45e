import { expect, test } from 'vitest';
import { fault, runOf, type Timed } from '../../checkers/loops/history.fixture.ts';
import { nsPerSecond } from '../core/time.ts';
import { VirtualClock } from './interpreter/virtual-clock.fixture.ts';
import { LateTimers } from './late-timers.ts';

function timersAt(seconds: number, entries: readonly Timed[]): LateTimers {
  const timers = new LateTimers(new VirtualClock(), -seconds * nsPerSecond);
  for (const entry of runOf(entries.filter(([at]) => at <= seconds))) timers.note(entry);
  return timers;
}

const clockFault = (value: object): Timed[] => fault('clock', 10, 30, value);
const back = clockFault({ mode: 'offset', offsetMs: -60_000 });

test('timers are late from a jump back on, also after the clock is right again', () => {
  expect([5, 20, 40, 70].map((at) => timersAt(at, back).seconds)).toEqual([0, 50, 30, 0]);
});

test.each([
  [{ mode: 'offset', offsetMs: 60_000 }, 50],
  [{ mode: 'strobe', offsetMs: -60_000, periodMs: 100 }, 50],
  [{ mode: 'drift', rate: 2 }, 10],
  [{ mode: 'drift', rate: 0.5 }, 0],
])('ten seconds after the healing of %j, timers are late for %i more', (value, seconds) => {
  expect(timersAt(40, clockFault(value)).seconds).toBe(seconds);
});

test('a clock that is still ahead, or another fault, delays no timer', () => {
  expect(timersAt(20, clockFault({ mode: 'offset', offsetMs: 60_000 })).seconds).toBe(0);
  expect(timersAt(40, fault('pause', 10, 30)).seconds).toBe(0);
});

test('the recovery bound is longer only while timers are late', () => {
  const plan = { recoveryBoundSeconds: 5 };
  expect(timersAt(40, back).extend(plan)).toEqual({ recoveryBoundSeconds: 35 });
  expect(timersAt(70, back).extend(plan)).toBe(plan);
});
