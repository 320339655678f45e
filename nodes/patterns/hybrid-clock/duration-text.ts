/** Formats the difference between two hybrid times as a duration, for messages. */
import { durationText } from '../../../src/core/text/duration.ts';
import { nsPerMs } from '../../../src/core/time.ts';
import { timesPerMs } from './hybrid-clock.ts';

const timesPerDay = 86_400_000 * timesPerMs;

export const hybridDurationText = (times: number): string =>
  times > 2 * timesPerDay
    ? `${Math.round(times / timesPerDay)} days`
    : durationText((times / timesPerMs) * nsPerMs);
