/** Whether clocks were wrong beyond what a store that relies on most of them can tolerate. */
import { marksIn } from '../../src/core/history/entry-columns.ts';
import type { Entry, History } from '../../src/core/history/entry.ts';
import { disturbancesIn } from '../availability/disturbances.ts';
import { numberIn } from '../availability/marks.ts';
import { rolesIn } from '../availability/roles.ts';

/**
 * The nodes whose clocks may have been wrong by more than `errorMsMax` at the same time, if they
 * left a role without a correct majority; undefined if there always was one.
 */
export function clocksWrongTogether(
  history: History,
  nodes: readonly string[],
  errorMsMax: number,
): readonly string[] | undefined {
  const marks = marksIn(history);
  const faults = disturbancesIn(marks, nodes).filter(
    ({ what, source }) => what.startsWith('clock') && errorMsOf(source!.start.invoke) > errorMsMax,
  );
  const roles = rolesIn(marks, nodes);
  for (const { fromNs } of faults) {
    const inForce = faults.filter((each) => each.fromNs <= fromNs && each.toNs > fromNs);
    for (const { nodes: own } of roles) {
      const wrong = own.filter((node) => inForce.some(({ touched }) => touched?.has(node) ?? true));
      if (wrong.length >= own.length / 2) return wrong;
    }
  }
  return undefined;
}

/** A clock that runs too fast or too slow may accumulate any error. */
const errorMsOf = (start: Entry): number => Math.abs(numberIn(start, 'offsetMs') ?? Infinity);
