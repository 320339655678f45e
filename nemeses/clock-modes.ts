/**
 * The modes of clock faults: how each is drawn from the seed, installed, and recognised in
 * readings.
 */
import type { NodeId } from '../src/core/model/ids.ts';
import { logUniform, type Random } from '../src/core/random.ts';
import type { Clocks } from '../src/core/seams/host-faults.ts';
import type { ObservedClock } from './clock-readings.ts';

/** The fields of a clock nemesis's `start`, besides its target. */
export type ClockFault =
  /** The wall clock is ahead, or behind. */
  | { readonly mode: 'offset'; readonly offsetMs: number }
  /** Both clocks run too fast, or too slow. */
  | { readonly mode: 'drift'; readonly rate: number }
  /** The wall clock repeatedly jumps ahead, or back, and returns. */
  | { readonly mode: 'strobe'; readonly offsetMs: number; readonly periodMs: number };

export const clockModes = ['offset', 'drift', 'strobe'] as const satisfies ClockFault['mode'][];

/** Offsets range from the error of a poorly synchronised clock to that of a misconfigured one. */
const offsetMsMin = 20;
const offsetMsMax = 5 * 60_000;
/**
 * The range of the factor by which a drifting clock runs fast or slow. It is far worse than any
 * quartz, but small enough that a timeout is still longer than several heartbeats.
 */
const driftMin = 1.02;
const driftMax = 1.25;
/** The range of the period with which a strobing clock jumps. */
const periodMsMin = 20;
const periodMsMax = 500;

export const clockBounds = `offset and strobe by ${offsetMsMin} ms to ${offsetMsMax / 60_000} minutes, drift up to ${driftMax}-fold`;

/** Draws the size of a fault. */
export function drawClockFault(mode: ClockFault['mode'], random: Random): ClockFault {
  switch (mode) {
    case 'offset':
      return { mode, offsetMs: drawOffsetMs(random) };
    case 'drift': {
      const factor = logUniform(random.fork('rate'), driftMin, driftMax);
      return { mode, rate: random.fork('slow').chance(0.5) ? 1 / factor : factor };
    }
    case 'strobe': {
      const periodMs = Math.round(logUniform(random.fork('period'), periodMsMin, periodMsMax));
      return { mode, offsetMs: drawOffsetMs(random), periodMs };
    }
  }
}

function drawOffsetMs(random: Random): number {
  const size = Math.round(logUniform(random.fork('offset'), offsetMsMin, offsetMsMax));
  return random.fork('behind').chance(0.5) ? -size : size;
}

export function installClockFault(clocks: Clocks, node: NodeId, fault: ClockFault): Promise<void> {
  switch (fault.mode) {
    case 'offset':
      return clocks.offset(node, fault.offsetMs);
    case 'drift':
      return clocks.drift(node, fault.rate);
    case 'strobe':
      return clocks.strobe(node, fault.offsetMs, fault.periodMs);
  }
}

/**
 * How far a measured offset or rate may be from the expected one. Each tolerance is less than half
 * of the smallest fault, so that no reading counts as both faulty and correct.
 */
const errorMsMax = offsetMsMin / 4;
const rateErrorMax = (driftMin - 1) / 4;

/** Whether the readings show this fault and no other. */
export function showsFault(
  fault: ClockFault,
  { aheadMsMin, aheadMsMax, rate }: ObservedClock,
): boolean {
  switch (fault.mode) {
    case 'offset':
      return matchesOffset(aheadMsMin, fault.offsetMs) && matchesOffset(aheadMsMax, fault.offsetMs);
    case 'drift':
      return Math.abs(rate - fault.rate) <= rateErrorMax;
    case 'strobe': {
      const min = Math.min(0, fault.offsetMs);
      const max = Math.max(0, fault.offsetMs);
      return matchesOffset(aheadMsMin, min) && matchesOffset(aheadMsMax, max);
    }
  }
}

/** Whether the readings show correct clocks. */
export const isCorrect = ({ aheadMsMin, aheadMsMax, rate }: ObservedClock): boolean =>
  matchesOffset(aheadMsMin, 0) &&
  matchesOffset(aheadMsMax, 0) &&
  Math.abs(rate - 1) <= rateErrorMax;

const matchesOffset = (observedMs: number, plannedMs: number): boolean =>
  Math.abs(observedMs - plannedMs) <= errorMsMax;
