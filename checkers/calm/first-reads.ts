/**
 * Checks that the nodes agree in their first read of each object, after their stated time to
 * converge. Reads may repair what they find, so later rounds say nothing about background repair.
 */
import { type FirstReads, firstReadsDone } from '../../src/core/model/calm.ts';
import { fields } from '../../src/core/data/fields.ts';
import { eachEntry, type HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import { pair } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { truncatedJson } from '../claims/shown.ts';
import { differenceOf } from '../converged/difference.ts';
import { compareNodeResults } from '../converged/compare.ts';
import { lastResults } from '../converged/last-results.ts';

export const notCompared =
  'the first reads were not compared, because no two nodes served the same one';

/**
 * Returns a summary if the nodes agreed, a finding if not, and nothing if the run made no such
 * reads. With `anyOrder`, the order of a result's elements does not matter.
 */
export function firstReads(marks: readonly Entry[], history: HistoryEntries): (string | Finding)[] {
  const [from, to] = ['final-reads', firstReadsDone].map((name) =>
    marks.find(({ process, f }) => process === phaseProcess && f === name),
  );
  if (from === undefined || to === undefined) return [];
  const { afterSeconds, anyOrder }: Partial<FirstReads> = fields(to.value);
  const entries = [...eachEntry(history, from.index + 1, to.index)];
  const nodeOf = new Map(entries.map(({ index, node }) => [index, node]));
  // `lastResults` keeps each node's last result for each object. Reversing the operations makes it
  // keep the first.
  const objects = lastResults(pair(entries).operations.toReversed(), (index) => nodeOf.get(index));
  const differs = (results: Parameters<typeof compareNodeResults>[0]): boolean =>
    !['alike', 'reordered'].includes(compareNodeResults(results, anyOrder));
  const differing = objects.findLast(({ results }) => differs(results));
  if (objects.every(({ results }) => results.length < 2)) return [notCompared];
  if (differing === undefined) return [`all nodes agreed after ${afterSeconds} s without reads`];
  // Show the first node's result and one that differs from it.
  const [one] = differing.results as [(typeof differing.results)[number]];
  const other = differing.results.find((result) => differs([one, result]))!;
  const difference =
    differenceOf([one, other]) ??
    [one, other].map(({ node, value }) => `${node} has ${truncatedJson(value)}`).join(', ');
  const ofKey = differing.key === undefined ? '' : ` of key ${differing.key}`;
  const summary = `${afterSeconds} s after the last write, the first reads${ofKey} differ: ${difference}`;
  const details = { fromNs: from.timeNs - (afterSeconds ?? 0) * 1e9, toNs: to.timeNs };
  const evidence = [one.entry, other.entry];
  return [{ type: 'first-reads-differ', kind: 'liveness', summary, entries: evidence, details }];
}
