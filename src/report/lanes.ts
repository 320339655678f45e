/**
 * Lanes: groups processes that used the same client thread one after the other.
 *
 * A process whose operation ended in `info` is retired and replaced, so a long run has too many
 * processes for one row each. The processes of a lane do not overlap. Lanes are only used for
 * drawing, and may differ from the real threads.
 */
import type { ReportLane } from './model.ts';

export interface ClientSpan {
  readonly process: number;
  readonly startUs: number;
  /** When its last operation ended for the client; infinite while it is open. */
  readonly endUs: number;
}

export interface Lanes {
  readonly lanes: readonly ReportLane[];
  /** Maps a process to an index in `lanes`. */
  readonly laneOf: ReadonlyMap<number, number>;
}

/**
 * Assigns each process to the lane of its number modulo `concurrency` if that is free, otherwise to
 * any free or new one.
 */
export function assignLanes(spans: readonly ClientSpan[], concurrency: number): Lanes {
  // `freeUs` is when a lane's last process ends.
  const lanes: { processes: number[]; freeUs: number }[] = [];
  const laneOf = new Map<number, number>();
  for (const span of spans.toSorted((a, b) => a.startUs - b.startUs || a.process - b.process)) {
    const preferred = concurrency > 0 ? span.process % concurrency : lanes.length;
    // Create the lanes up to the preferred one. With a concurrency of 0 (unknown), none is
    // preferred.
    while (lanes.length <= preferred && lanes.length < concurrency)
      lanes.push({ processes: [], freeUs: Number.NEGATIVE_INFINITY });
    const isFree = (lane: number) => (lanes[lane]?.freeUs ?? Infinity) <= span.startUs;
    const found = isFree(preferred) ? preferred : lanes.findIndex((_, lane) => isFree(lane));
    if (found === -1) lanes.push({ processes: [], freeUs: 0 });
    const lane = found === -1 ? lanes.length - 1 : found;
    lanes[lane]!.processes.push(span.process);
    lanes[lane]!.freeUs = span.endUs;
    laneOf.set(span.process, lane);
  }
  return { lanes: lanes.map(({ processes }) => ({ processes })), laneOf };
}
