/**
 * The checker for transactions that append unique values to lists and read whole lists (Kingsbury &
 * Alvaro, *Elle: Inferring Isolation Anomalies from Experimental Observations*, VLDB 2020).
 *
 * Because a read returns the whole history of its list, the order of versions is observed, not
 * guessed, and so is what every transaction overwrote, read and missed. These dependencies form a
 * graph. A cycle in it is an anomaly, named by its kinds of edges; single reads can prove further
 * anomalies. Every anomaly excludes isolation levels.
 */
import type { NamedChecker } from '../../spec.ts';
import { findLostUpdates } from '../lost-updates.ts';
import { type DependencyAnalysis, judgeIsolation, type AnalysisContext } from '../pipeline.ts';
import { levelFrom } from '../options.ts';
import { earlierMops } from '../transactions.ts';
import { addListEdges } from './edges.ts';
import { listDependencyEvidence } from './explain.ts';
import { findInternalListAnomalies } from './internal.ts';
import { findListAnomalies } from './list-anomalies.ts';
import { listTransactions } from './lists.ts';
import { withLostAppends } from './lost-appends.ts';
import { addUnreadInOrder, unorderedListKeys } from './unread.ts';
import { versionOrders } from './version-orders.ts';

/** `consistency` is the claimed level; throws a `usage` error for any other option. */
export function listAppendFrom(options: Readonly<Record<string, unknown>>): NamedChecker {
  const level = levelFrom('list-append', options);
  return {
    name: 'list-append',
    description: `transactions that append to lists and read them are ${level}`,
    spec: { checker: 'list-append', options: { consistency: level } },
    check: ({ history }, budget) =>
      withLostAppends(
        judgeIsolation(
          { checker: 'list-append', level, kind: listTransactions, inspect },
          history,
          budget,
        ),
        history,
        level,
      ),
  };
}

/**
 * The list-specific step of the shared pipeline (`judge`). It reports the anomalies that single
 * reads prove, and returns functions that add the dependency edges.
 */
function inspect({ txns, words, anomalies, meter }: AnalysisContext): DependencyAnalysis {
  const orders = versionOrders(txns, meter);
  // For each micro-operation, the previous one of the same transaction and key.
  const earlierMop = earlierMops(txns, meter);
  findListAnomalies(txns, orders, earlierMop, words, anomalies, meter);
  findInternalListAnomalies(txns, orders.known, earlierMop, words, anomalies, meter);
  findLostUpdates(txns, orders.known, earlierMop, words, anomalies);
  return {
    known: orders.known,
    reads: orders.reads,
    explain: listDependencyEvidence(txns, orders, words),
    isDecidedIfAcyclic: true,
    addDataEdges(edges) {
      const unread = addListEdges(txns, orders, edges, meter);
      return (components) => unorderedListKeys(unread, components);
    },
    // Reads fix the order of the appends that they show, so only unread appends follow `order`.
    addDataEdgesInOrder(edges, order) {
      const unread = addListEdges(txns, orders, edges, meter);
      if (order !== undefined) addUnreadInOrder(unread, order, edges);
      // The source of an assumed edge is itself the writer of the earlier version.
      return (from) => from;
    },
  };
}
