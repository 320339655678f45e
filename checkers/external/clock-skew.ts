/** Detects more clock skew than a store that relies on a majority of good clocks can tolerate. */
import { marksIn } from '../../src/core/history/entry-columns.ts';
import type { Entry, History } from '../../src/core/history/entry.ts';
import { faultImpactsIn } from '../availability/disturbances.ts';
import { numberInMark } from '../availability/marks.ts';
import { rolesIn } from '../availability/roles.ts';

/**
 * Returns the nodes whose clocks may have been off by more than `errorMsMax` at the same time, if
 * that left a role without a majority of good clocks. Otherwise returns undefined.
 */
export function clocksSkewedTogether(
  history: History,
  nodes: readonly string[],
  errorMsMax: number,
): readonly string[] | undefined {
  const marks = marksIn(history);
  const faults = faultImpactsIn(marks, nodes).filter(
    ({ family, source }) => family === 'clock' && errorMsOf(source!.start.invoke) > errorMsMax,
  );
  const roles = rolesIn(marks, nodes);
  for (const { fromNs } of faults) {
    const active = faults.filter((each) => each.fromNs <= fromNs && each.toNs > fromNs);
    for (const { nodes: members } of roles) {
      const skewed = members.filter((node) =>
        active.some(({ touched }) => touched?.has(node) ?? true),
      );
      if (skewed.length >= members.length / 2) return skewed;
    }
  }
  return undefined;
}

/**
 * Returns the error that a clock fault causes. A fault without an offset changes the clock's rate,
 * and may accumulate any error.
 */
const errorMsOf = (start: Entry): number => Math.abs(numberInMark(start, 'offsetMs') ?? Infinity);
