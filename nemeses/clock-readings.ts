/**
 * Reads a node's clocks for a second, to verify a clock fault. One reading shows an offset, two
 * show a rate, and several show a strobe (a clock that keeps jumping away and back).
 *
 * The intervals are uneven, because readings with the same period as a strobe would see it in one
 * state only. Readings at 0, 10, 30, 60, 100 … ms are not uneven enough: they all fall into the
 * first half of a period of 15 ms.
 */
import type { NodeId } from '../src/core/model/ids.ts';
import { type Clock, nsPerMs, sleep } from '../src/core/time.ts';
import type { ClockReading, Clocks } from '../src/core/seams/host-faults.ts';

/** What the readings show. */
export interface ObservedClock {
  /**
   * How far the wall clock was ahead of the true time, minimum and maximum; negative if it was
   * behind.
   */
  readonly aheadMsMin: number;
  readonly aheadMsMax: number;
  /** The rate of the monotonic clock, or of the wall clock if only that can be changed. */
  readonly rate: number;
  /**
   * The node had no process to read from, so the readings show the clock that its next process will
   * get.
   */
  readonly isPlanned?: true;
}

/** The intervals between readings: a second in total, twice the longest strobe. */
const gapsMs = [11, 17, 29, 47, 71, 109, 163, 239, 314];

const readingsMin = 4;

/** Reads the clocks ten times within a second of the controller's time, or until `isEnough`. */
export async function observeClock(
  clocks: Clocks,
  clock: Clock,
  node: NodeId,
  isEnough?: (observed: ObservedClock) => boolean,
): Promise<ObservedClock> {
  const readings: ClockReading[] = [await clocks.read(node)];
  for (const gapMs of gapsMs) {
    await sleep(clock, gapMs * nsPerMs);
    readings.push(await clocks.read(node));
    if (readings.length >= readingsMin && isEnough?.(summaryOf(readings))) break;
  }
  return summaryOf(readings);
}

function summaryOf(readings: readonly ClockReading[]): ObservedClock {
  const ahead = readings.map(({ wallMs, trueMs }) => wallMs - trueMs);
  const first = readings[0]!;
  const last = readings.at(-1)!;
  return {
    aheadMsMin: rounded(Math.min(...ahead)),
    aheadMsMax: rounded(Math.max(...ahead)),
    rate: rounded((durationClock(last) - durationClock(first)) / (last.trueMs - first.trueMs)),
    ...(readings.every(({ isPlanned }) => isPlanned) && { isPlanned: true }),
  };
}

/** The clock by which the node measures durations: the monotonic one, if the reading has it. */
const durationClock = ({ monotonicMs, wallMs }: ClockReading): number => monotonicMs ?? wallMs;

/** Rounds to what can be measured: a date in milliseconds has at most three decimal digits. */
const rounded = (value: number): number => Math.round(value * 1000) / 1000;
