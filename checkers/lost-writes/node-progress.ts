/** Tracks how far each node has caught up, from the writes that its reads reflect. */
import { firstWhere } from '../../src/core/data/sorted.ts';
import { type Entry, isNemesis } from '../../src/core/history/entry.ts';
import { addTo } from '../claims/groups.ts';
import { completedAt, invokedAt, type RecordedAccess } from './accesses.ts';

/** The invocation index of the newest write that a read's node had served by then, or -1. */
export type NodeProgress = (read: RecordedAccess) => number;

/**
 * `newestWrites` has the newest write of each read. Only reads since the last start or end of a
 * fault count, because a node that restarts falls behind again.
 */
export function nodeProgressOf(
  newestWrites: ReadonlyMap<RecordedAccess, number>,
  marks: readonly Entry[],
): NodeProgress {
  const faults = marks.filter(({ process }) => isNemesis(process));
  const periodOf = ({ node }: RecordedAccess, index: number): string =>
    `${node} ${firstWhere(0, faults.length, (i) => faults[i]!.index > index)}`;
  const advances = new Map<string, { readonly at: number; readonly newest: number }[]>();
  const byCompletion = [...newestWrites].toSorted(([a], [b]) => completedAt(a) - completedAt(b));
  for (const [read, newest] of byCompletion) {
    const period = periodOf(read, invokedAt(read));
    if (newest > (advances.get(period)?.at(-1)?.newest ?? -1))
      addTo(advances, period, { at: completedAt(read), newest });
  }
  return (read) => {
    const ofNode = advances.get(periodOf(read, completedAt(read))) ?? [];
    const before = ofNode[firstWhere(0, ofNode.length, (i) => ofNode[i]!.at > invokedAt(read)) - 1];
    return Math.max(before?.newest ?? -1, newestWrites.get(read)!);
  };
}
