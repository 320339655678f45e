/** Finds the keys for which all nodes returned the same values in the final reads. */
import { isClient, type Key } from '../../src/core/history/entry.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import type { CheckInput } from '../../src/core/seams/checker.ts';
import { compareNodeResults } from '../converged/compare.ts';
import { finalReadsIn, lastResults } from '../converged/last-results.ts';

/** For each key on which all nodes agree, the history index of the invocation of one last read. */
export type AgreedReads = ReadonlyMap<Key | undefined, number>;

/** A history without nodes is treated as that of a single service. */
export function agreedReads({ history: { entries }, nodes }: CheckInput): AgreedReads {
  const service = 'service' as NodeId;
  const nodeOf = new Map(entries.map(({ index, node }) => [index, node]));
  const named = entries.flatMap(({ process, node }) =>
    isClient(process) && node !== undefined ? [node] : [],
  );
  const all = nodes.length > 0 ? nodes : [...new Set(named)];
  const reads = lastResults(
    finalReadsIn(entries),
    (entry) => nodeOf.get(entry) ?? (all.length === 0 ? service : undefined),
  );
  // Every node must have responded, with the same values in any order.
  const agreed = reads.filter(
    ({ results }) =>
      results.length >= Math.max(1, all.length) && compareNodeResults(results, true) === 'alike',
  );
  return new Map(agreed.map(({ key, results }) => [key, results[0]!.entry]));
}
