/** Settles the results of `once` that a sweep has left open because jobs were still queued. */
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';
import type { ActionMarks } from '../../src/core/model/action-marks.ts';

export type OnceMark = Partial<ActionMarks['once']> & { readonly index: number };

export const stillQueuedText =
  'still queued; to get past their leases, dsp needs the privileges for clock faults and --option sweep.advance-clocks=true';

/**
 * An open result gets the ids that arrived later, so a job that never ran is lost in the step that
 * has interrupted it. While the last result is open too, it alone says that effects are missing.
 */
export function withQueuedJobs(
  marks: readonly OnceMark[],
  operations: readonly PerformedAction[],
): OnceMark[] {
  return marks.map((mark, position) => {
    const ofAction = (each: OnceMark): boolean => each.action === mark.action;
    // Data may expire when the clocks jump.
    if (mark.isAfterJump) return withIds(mark, marks.slice(0, position).findLast(ofAction)?.ids);
    const last = marks.findLast(ofAction)!;
    if (mark.unfinished !== 'queued' || mark === last) return mark;
    const { unfinished: _, ...settled } = mark;
    const later = new Set(
      marks
        .slice(position)
        .filter(ofAction)
        .flatMap(({ ids }) => ids),
    );
    const arrived = operations
      .filter(({ action, index }) => action === mark.action && index < mark.index)
      .filter(({ id, outcome }) => outcome === 'ok' && (later.has(id) || last.unfinished))
      .map(({ id }) => id);
    return withIds(settled, arrived);
  });
}

function withIds(mark: OnceMark, others: readonly number[] | undefined): OnceMark {
  if (!Array.isArray(mark.ids) || !Array.isArray(others)) return mark;
  const ids: readonly number[] = mark.ids;
  return { ...mark, ids: [...ids, ...new Set<number>(others).difference(new Set(ids))] };
}
