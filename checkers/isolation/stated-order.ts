/**
 * Supports histories that are imported from an explanation by Elle, Jepsen's isolation checker.
 * Such a file has only the transactions of one cycle, and states the dependencies between them.
 * Elle inferred those from the whole history, so the transactions in the file often do not show
 * them. This module adds them to the graph.
 */
import type { StatedDependency } from '../../src/core/history/entry.ts';
import type { Explain } from './cycle-finding.ts';
import { type EdgeList, kinds } from './cycles/graph.ts';
import type { TransactionFormatter } from './findings.ts';
import type { Transactions } from './transactions.ts';

export interface StatedOrder {
  /**
   * 1 for a transaction that is known to have happened. One with a stated dependency has, even if
   * its outcome is unknown (`info`).
   */
  readonly known: Uint8Array;
  readonly explain: Explain;
  addEdges(edges: EdgeList): void;
}

/** Combines the stated `dependencies` with what the checker has `inferred` itself. */
export function statedOrder(
  dependencies: readonly StatedDependency[],
  { count }: Transactions,
  { name }: TransactionFormatter,
  inferred: Pick<StatedOrder, 'known' | 'explain'>,
): StatedOrder {
  // A malformed transaction is missing from the history, so dependencies may point past its end.
  const stated = dependencies.filter(({ from, to }) => from < count && to < count);
  const known = stated.length === 0 ? inferred.known : inferred.known.slice();
  for (const { from, to } of stated) known[from] = known[to] = 1;
  return {
    known,
    addEdges(edges) {
      for (const { from, to, kind } of stated) edges.add(from, to, kinds[kind]);
    },
    explain(from, to, kind) {
      const step = stated.find(
        (each) => each.from === from && each.to === to && kinds[each.kind] === kind,
      );
      if (step === undefined) return inferred.explain(from, to, kind);
      const { key, value } = step;
      const verb = step.kind === 'ww' ? 'wrote' : 'read';
      const description = `${name(from)} ${verb} a version of key ${key} that Elle orders before ${name(to)}'s ${value}`;
      return { key, values: [value], description };
    },
  };
}
