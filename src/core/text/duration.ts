/** Formats durations for messages. */
import { nsPerMs, nsPerSecond } from '../time.ts';

/** `2.1 ms`, `0.46 s`, `31 s`. */
export function durationText(timeNs: number): string {
  const [amount, unit] =
    timeNs < 100 * nsPerMs ? [timeNs / nsPerMs, 'ms'] : [timeNs / nsPerSecond, 's'];
  return `${amount < 10 ? Number(amount.toPrecision(2)) : Math.round(amount)} ${unit}`;
}

/** `35 ms before` or `2 s after`: where `timeNs` lies, seen from `originNs`. */
export const offsetText = (timeNs: number, originNs: number): string =>
  `${durationText(Math.abs(timeNs - originNs))} ${timeNs <= originNs ? 'before' : 'after'}`;
