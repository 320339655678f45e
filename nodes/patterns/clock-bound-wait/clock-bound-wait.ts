/**
 * Clock-Bound Wait: a transaction gets a timestamp that is still in the future on every clock when
 * it begins, and its result is sent only once that timestamp has passed on every clock. So a
 * transaction that begins later has a later timestamp on any node, even if no message passed
 * between the two.
 *
 * Hybrid clocks alone do not guarantee that:
 *   n1's clock is 50 ms ahead. Alice moves money there at 12:00:00.050, and phones Bob;
 *   Bob reads his account at n2, as it is at 12:00:00.020 there: without the money.
 * Reads have to wait too. If Bob's read at 12:00:00.050 returned before that time has passed,
 * a later read at another node could return an earlier state.
 *
 * The length of the wait depends on how wrong the clocks may be. A node that does not know its
 * error, or whose error is above the limit, begins no transactions.
 * Source: Corbett et al. 2012, "Spanner: Google's Globally-Distributed Database", section 4.
 */
import { SessionError } from '../../../src/core/model/error-registry.ts';
import type { Env } from '../../sdk/env.ts';
import { timesPerMs, type HybridClock } from '../hybrid-clock/hybrid-clock.ts';
import { rateErrorMax, type TimeInterval, type UncertainClock } from './uncertain-clock.ts';

export interface ClockBoundWait {
  /**
   * Moves the node's clock to a time that no clock has reached; rejects with `clock-uncertain` if
   * the clock may be too wrong.
   */
  begin(): Promise<void>;
  /** Calls back when a commit at this time may take effect and be acknowledged. */
  beforeCommit(time: number, then: () => void): void;
  /** Calls back when a read at this time may return. */
  beforeRead(time: number, then: () => void): void;
}

export interface ClockBoundWaitOptions {
  /** Gives the timestamps, in units of which `timesPerMs` make a millisecond. */
  readonly clock: HybridClock;
  /** Returns an interval that contains the true time, or undefined while that is unknown. */
  readonly uncertain: Pick<UncertainClock, 'interval'>;
  /** A clock that may be wrong by more than this is not used. */
  readonly errorMsMax: number;
}

export type MakeClockBoundWait = typeof clockBoundWait;

export function clockBoundWait(
  env: Pick<Env, 'after'>,
  { clock, uncertain, errorMsMax }: ClockBoundWaitOptions,
): ClockBoundWait {
  const waitUntilPassed = (time: number, then: () => void): void => {
    const interval = uncertain.interval();
    const leftMs = interval && leftMsOf(time, interval, errorMsMax);
    if (leftMs === 0) return then();
    // Check again when the time should have passed, or after 1 ms if the interval is unknown. The
    // wait is stretched, because the error grows by `rateErrorMax` of the elapsed time, so the
    // earliest possible time advances more slowly than the clock.
    env.after(1 + (leftMs ?? 0) / (1 - rateErrorMax), () => waitUntilPassed(time, then));
  };
  return {
    async begin() {
      const interval = uncertain.interval();
      if (interval === undefined || interval.latestMs - interval.earliestMs > 2 * errorMsMax)
        throw new SessionError('clock-uncertain');
      await clock.receive(Math.ceil(interval.latestMs * timesPerMs));
    },
    beforeCommit: waitUntilPassed,
    beforeRead: waitUntilPassed,
  };
}

/**
 * How long until the time has passed on every clock, if the error does not grow; 0 if it has.
 *
 * A time further ahead than correct clocks can explain was given while most clocks were wrong. The
 * pattern guarantees nothing for that period, and waiting would take as long as those clocks were
 * ahead, so the result is 0 as well.
 */
export function leftMsOf(
  time: number,
  { earliestMs, latestMs }: TimeInterval,
  errorMsMax: number,
): number {
  const timeMs = time / timesPerMs;
  const explicableMsMax = latestMs + 2 * errorMsMax + 1;
  if (timeMs > explicableMsMax || timeMs < earliestMs) return 0;
  // A time equal to `earliestMs` has not passed yet, so at least one unit of the clock is left.
  return Math.max(timeMs - earliestMs, 1 / timesPerMs);
}
