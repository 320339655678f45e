/** The parts of one file that a power failure has changed. */
import type { RangeChangeKind } from '../../../../core/faults/power-loss.ts';
import { sectorBytes } from '../file-bytes.ts';

export interface LostRange {
  readonly kind: RangeChangeKind;
  readonly start: number;
  readonly end: number;
  /** When the oldest of the lost changes was made. */
  readonly atMs: number;
}

/** Joins the ranges of one kind that overlap or are less than a sector apart. */
export function mergeRanges(ranges: readonly LostRange[]): LostRange[] {
  const merged: LostRange[] = [];
  for (const range of ranges.toSorted((a, b) => a.start - b.start)) {
    const last = merged.at(-1);
    if (last?.kind !== range.kind || range.start >= last.end + sectorBytes) merged.push(range);
    else
      merged[merged.length - 1] = {
        ...last,
        end: Math.max(last.end, range.end),
        atMs: Math.min(last.atMs, range.atMs),
      };
  }
  return merged;
}
