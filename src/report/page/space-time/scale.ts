/**
 * An elastic time scale: maps times to pixels, in order but not to scale.
 *
 * A message may take half a millisecond, followed by fifty idle ones. On a linear scale, either the
 * message or what follows would be invisible. So the distance between two neighbouring times
 * (knots) is proportional only between a minimum and a maximum height. Strongly compressed gaps are
 * reported as breaks, which the diagram marks.
 */
import { firstWhere } from '../../../core/data/sorted.ts';
import type { TimeRange } from '../../time-model.ts';
import { widen } from '../widen.ts';

export interface Scale {
  readonly height: number;
  readonly y: (us: number) => number;
  readonly us: (y: number) => number;
  readonly breaks: readonly Break[];
}

export interface Break {
  readonly top: number;
  readonly bottom: number;
  readonly lengthUs: number;
}

export interface Elasticity {
  /** The scale where time is neither stretched nor shortened. */
  readonly pixelsPerUs: number;
  /** The least and the greatest height between two neighbouring knots, in pixels. */
  readonly gapMin: number;
  readonly gapMax: number;
}

/** The minimum height of a range, so that text fits in. */
export interface Minimum extends TimeRange {
  readonly height: number;
}

/** Gaps that are shortened to less than this share of their height are marked. */
const markedBelow = 0.4;

/**
 * Builds the scale, with a knot at each moment and at both ends of the range. Moments outside the
 * range are ignored.
 */
export function elasticScale(
  { startUs: firstUs, endUs: lastUs }: TimeRange,
  momentsUs: readonly number[],
  elasticity: Elasticity,
  minimums: readonly Minimum[] = [],
): Scale {
  const { pixelsPerUs, gapMin, gapMax } = elasticity;
  const inRange = momentsUs.filter((us) => us >= firstUs && us <= lastUs);
  const knots = [...new Set([firstUs, ...inRange, lastUs])].toSorted((a, b) => a - b);
  const heights = knots
    .slice(1)
    .map((us, i) => Math.min(gapMax, Math.max(gapMin, (us - knots[i]!) * pixelsPerUs)));
  for (const { startUs, endUs, height } of minimums)
    widen(heights, knotIndex(knots, startUs), knotIndex(knots, endUs), height);
  // The y position of each knot.
  const ys = [0];
  for (const height of heights) ys.push(ys.at(-1)! + height);
  return {
    height: ys.at(-1)!,
    y: (us) => interpolated(knots, ys, us),
    us: (y) => interpolated(ys, knots, y),
    breaks: heights.flatMap((height, i) => {
      const lengthUs = knots[i + 1]! - knots[i]!;
      return height < markedBelow * lengthUs * pixelsPerUs
        ? [{ top: ys[i]!, bottom: ys[i + 1]!, lengthUs }]
        : [];
    }),
  };
}

/** The index of the last knot that is not after `us`, or 0. */
const knotIndex = (knots: readonly number[], us: number): number =>
  Math.max(0, firstWhere(0, knots.length, (at) => knots[at]! > us) - 1);

/**
 * Maps `at` from one list of knots to the other. It is linear between knots, and constant before
 * the first and after the last.
 */
function interpolated(from: readonly number[], to: readonly number[], at: number): number {
  const index = Math.min(knotIndex(from, at), from.length - 2);
  const before = from[index]!;
  const after = from[index + 1] ?? from[index]!;
  const share = after > before ? (at - before) / (after - before) : 0;
  const low = to[index]!;
  const high = to[index + 1] ?? to[index]!;
  return low + Math.min(1, Math.max(0, share)) * (high - low);
}

/** Round times for the labels of the axis, about `spacing` pixels from each other. */
export function ticksOf(scale: Scale, spacing: number): { us: number; y: number }[] {
  const ticks: { us: number; y: number }[] = [];
  for (let y = spacing / 2; y < scale.height; y += spacing) {
    // Take the roundest time near this position. It is dropped in or next to a break, which has its
    // own label.
    const us = roundest(scale.us(y - spacing * 0.3), scale.us(y + spacing * 0.3));
    const at = scale.y(us);
    const inBreak = scale.breaks.some(({ top, bottom }) => at > top - 7 && at < bottom + 7);
    if (!inBreak && us !== ticks.at(-1)?.us) ticks.push({ us, y: at });
  }
  return ticks;
}

/** The number between the two with the fewest digits. */
function roundest(from: number, to: number): number {
  for (let power = 1e9; power > 1; power /= 10)
    for (const step of [power, power / 2, power / 5]) {
      const multiple = Math.ceil(from / step) * step;
      if (multiple <= to) return multiple;
    }
  return Math.round(from);
}
