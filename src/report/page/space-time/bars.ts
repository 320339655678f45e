/**
 * The positions of a diagram's operations: bars in lanes to the left of the clients' line, as long
 * as the operations took. Concurrent operations have separate lanes; a client keeps its lane if
 * possible.
 */
import type { TimeRange } from '../../time-model.ts';
import type { DiagramCall } from './calls.ts';

export interface CallBar {
  readonly call: DiagramCall;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** It began before the drawn range. */
  readonly openAbove: boolean;
  /** It ends after the drawn range, or its end is unknown. */
  readonly openBelow: boolean;
}

const lanesWidthMax = 430;
const laneWidthMax = 136;
const laneWidthMin = 16;
const gap = 6;

/**
 * Lays out a bar for each operation that overlaps the drawn range. `y` converts a time to pixels,
 * and `left` is the left edge of the first lane.
 */
export function laneBars(
  calls: readonly DiagramCall[],
  range: TimeRange,
  y: (us: number) => number,
  left: number,
): { bars: CallBar[]; width: number } {
  const inView = calls.filter(
    ({ callUs, endUs, open }) => callUs <= range.endUs && (open || endUs >= range.startUs),
  );
  const lanes = lanesOf(inView);
  const count = Math.max(0, ...lanes) + 1;
  const laneWidth = Math.max(laneWidthMin, Math.min(laneWidthMax, lanesWidthMax / count));
  const bars = inView.map((call, i): CallBar => {
    const openBelow = call.open || call.endUs > range.endUs;
    const top = y(Math.max(call.callUs, range.startUs));
    return {
      call,
      x: left + lanes[i]! * laneWidth,
      y: top,
      width: laneWidth - gap,
      height: Math.max(3, y(openBelow ? range.endUs : call.endUs) - top),
      openAbove: call.callUs < range.startUs,
      openBelow,
    };
  });
  return { bars, width: inView.length === 0 ? 0 : count * laneWidth };
}

/** Assigns each call a free lane, preferably its client's. `calls` must be sorted by call time. */
function lanesOf(calls: readonly DiagramCall[]): number[] {
  const lanes: { client: number; freeUs: number }[] = [];
  return calls.map(({ client, callUs, endUs, open }) => {
    const isFree = (lane: number) => (lanes[lane]?.freeUs ?? -Infinity) <= callUs;
    const clientLane = lanes.findIndex((lane, i) => lane.client === client && isFree(i));
    const freeLane = clientLane === -1 ? lanes.findIndex((_, i) => isFree(i)) : clientLane;
    const lane = freeLane === -1 ? lanes.length : freeLane;
    lanes[lane] = { client, freeUs: open ? Infinity : endUs };
    return lane;
  });
}
