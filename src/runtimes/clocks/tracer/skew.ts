/**
 * Converts between a node's skewed wall-clock time ("date") and the host's. All times are
 * nanoseconds.
 *
 * The node's date is the host's date, plus a drift of `rate` times the time elapsed `since` the
 * skew began, plus `offset`. A strobe switches the offset on and off every `period`.
 */
import type { Skew } from '../settings.ts';

/** The host's clocks at one moment. */
export interface Moment {
  readonly date: bigint;
  readonly monotonic: bigint;
}

/** `Skew.rate` is a fixed-point number with 32 fractional bits. */
const unit = 1n << 32n;

/** A strobe applies its offset in every other period. Without a period, it always applies. */
const hasOffset = ({ period }: Skew, elapsed: bigint): boolean =>
  period === 0n || (elapsed / period) % 2n === 0n;

/** What `vdso-clock.c` returns at that moment. */
export function nodeDate(skew: Skew, now: Moment): bigint {
  const elapsed = now.monotonic - skew.since;
  return now.date + ((elapsed * skew.rate) >> 32n) + (hasOffset(skew, elapsed) ? skew.offset : 0n);
}

/**
 * Returns the host's date when the node's clock first shows `date` or later, but not before now.
 * With a strobe, the date may be reached with the offset on or off, so both waits are computed and
 * the shorter one is used.
 */
export function hostDateOf(date: bigint, skew: Skew, now: Moment): bigint {
  const { rate, period } = skew;
  const elapsed = now.monotonic - skew.since;
  const remainingWithoutOffset = date - now.date - ((elapsed * rate) >> 32n);
  const waitWith = (isOffset: boolean): bigint => {
    const distance = remainingWithoutOffset - (isOffset ? skew.offset : 0n);
    // The node's clock runs at (unit + rate) / unit of the host's speed. The division rounds up.
    const wait = distance <= 0n ? 0n : (distance * unit + unit + rate - 1n) / (unit + rate);
    const elapsedAfterWait = elapsed + wait;
    // If the strobe is in its other state by then, the date is reached at its next jump.
    return hasOffset(skew, elapsedAfterWait) === isOffset
      ? wait
      : wait + period - (elapsedAfterWait % period);
  };
  if (period === 0n) return now.date + waitWith(true);
  const withOffset = waitWith(true);
  const withoutOffset = waitWith(false);
  return now.date + (withOffset < withoutOffset ? withOffset : withoutOffset);
}
