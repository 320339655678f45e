/**
 * How long a simulated network may hold back a live node's heartbeats without any injected fault.
 * No detector with a shorter timeout can avoid suspecting that node.
 */
import { fields } from '../../src/core/data/fields.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import { randomResets } from '../../src/core/model/simulated-record.ts';
import { fieldOf } from '../availability/marks.ts';

/** A slow frame takes up to this many times the highest latency. */
const slowFactor = 10;
/** The most heartbeats in a row that are assumed lost when connections break at random. */
const heartbeatsLostMax = 3;
/** The frames that a reconnection takes: two round trips, to connect and to resume. */
const reconnectFrames = 4;

/** Reads the `NetworkLimits` of the mark `set-up`. Undefined for a real network, which has none. */
export function silenceMsMax(
  marks: readonly Entry[],
  heartbeatMs: number,
  { mayReset = true } = {},
): number | undefined {
  const setUp = marks.find(({ process, f }) => process === phaseProcess && f === 'set-up');
  const { latencyMsMax, hasSlowFrames, hasRandomResets } = fields(setUp?.value);
  if (typeof latencyMsMax !== 'number') return undefined;
  const delayMs = latencyMsMax * (hasSlowFrames === true ? slowFactor : 1);
  const lossMs =
    mayReset && hasRandomResets === true
      ? heartbeatsLostMax * heartbeatMs + reconnectFrames * delayMs
      : 0;
  return Math.ceil(heartbeatMs + delayMs + lossMs);
}

/** Returns a function that says whether a sweep had suspended the resets for a whole period. */
export function steadyPeriodsIn(
  marks: readonly Entry[],
): (fromNs: number, toNs: number) => boolean {
  const switches = marks.filter(({ process, f }) => process === phaseProcess && f === randomResets);
  return (fromNs, toNs) => {
    const last = switches.findLast(({ timeNs }) => timeNs <= toNs);
    return last !== undefined && last.timeNs <= fromNs && fieldOf(last, 'areAllowed') === false;
  };
}
