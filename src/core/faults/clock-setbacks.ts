/**
 * A clock that goes back delays every timer that was set for a wall-clock time, by the size of the
 * jump. That outlasts the fault: PostgreSQL finds its deadline a minute away, sets a relative timer
 * for that minute, and no later correction of the clock shortens it.
 *
 * A clock goes back when a negative offset begins, and when a positive one ends.
 */
import { fields } from '../data/fields.ts';
import { nsPerMs, nsPerSecond } from '../time.ts';
import type { Fault } from './timeline.ts';

export interface ClockSetback {
  readonly fromNs: number;
  /** Until then, a timer may be late. */
  readonly toNs: number;
}

export const clockSetbacksOf = (faults: readonly Fault[]): ClockSetback[] =>
  faults
    .filter(({ family, outcome }) => family === 'clock' && outcome !== 'skipped')
    .flatMap(ofFault);

/** The end of the setbacks that have begun by `timeNs`, or `timeNs` itself if they are over. */
export const afterSetbacksNs = (setbacks: readonly ClockSetback[], timeNs: number): number =>
  setbacks.reduce(
    (endNs, { fromNs, toNs }) => (fromNs <= timeNs ? Math.max(endNs, toNs) : endNs),
    timeNs,
  );

/** For how many whole seconds from `timeNs` on a timer may still be late. */
export const lateSecondsAt = (setbacks: readonly ClockSetback[], timeNs: number): number =>
  Math.ceil((afterSetbacksNs(setbacks, timeNs) - timeNs) / nsPerSecond);

function ofFault({ start, stop, healedNs }: Fault): ClockSetback[] {
  const { mode, offsetMs, rate } = fields(start.invoke.value);
  const beganNs = start.invoke.timeNs;
  const offsetNs = Number(offsetMs) * nsPerMs;
  if (mode === 'offset' && offsetNs < 0)
    return [{ fromNs: beganNs, toNs: (start.completion ?? start.invoke).timeNs - offsetNs }];
  const jumpNs = mode === 'drift' ? (Number(rate) - 1) * (healedNs - beganNs) : Math.abs(offsetNs);
  if (stop === undefined || !(jumpNs > 0) || !Number.isFinite(healedNs)) return [];
  return [{ fromNs: mode === 'strobe' ? beganNs : stop.invoke.timeNs, toNs: healedNs + jumpNs }];
}
