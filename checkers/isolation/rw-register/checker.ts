/**
 * The checker for transactions that write unique values to registers and read them (Kingsbury &
 * Alvaro, *Elle*, VLDB 2020, §4.3).
 *
 * Each value has a single writer, but no read shows the order of writes. So an order must be
 * claimed per key (`version-order.ts`). Without a claim many anomalies stay undetected; a wrong
 * claim is itself reported as an anomaly. For a workload that reads before it writes, `wfr` detects
 * most.
 *
 * The claims are `wfr` (a transaction's write follows the version that it read), `sequential` and
 * `linearizable`. A variant is the order that a level respects besides data dependencies, as an
 * index into `variants`: 0 for none, 1 for each client's order, 2 for real time too.
 */
import { dataError, usageError } from '../../../src/core/errors.ts';
import { nearestHint } from '../../../src/core/text/nearest.ts';
import type { NamedChecker } from '../../spec.ts';
import { findBadReads, writeNeighbours } from '../bad-reads.ts';
import { type Graph, inferred } from '../cycles/graph.ts';
import { simpleAnomalyList } from '../findings.ts';
import { type DependencyAnalysis, judgeIsolation, type AnalysisContext } from '../pipeline.ts';
import { findLostUpdates } from '../lost-updates.ts';
import { variants } from '../levels/anomalies.ts';
import { variantOf } from '../levels/levels.ts';
import { inference } from '../weak/results.ts';
import { levelFrom } from '../options.ts';
import { earlierMops, knownReadsOf } from '../transactions.ts';
import {
  addRegisterEdges,
  dependenciesWithoutClaims,
  unorderedRegisterKeys,
  versionGraph,
} from './dependencies.ts';
import { registerDependencyEvidence, earlierWriters } from './explain.ts';
import { forcedCycles, type ForcedCycles } from './forced-order.ts';
import { findInternalRegisterAnomalies } from './internal.ts';
import { knownToHaveHappened } from './known.ts';
import { registerTransactions } from './registers.ts';
import { hasSerialOrder } from './serial/serial-order.ts';
import { type Touches, touchesOf, versionsAmong } from './touches.ts';
import { type KeyClaim, claims, type Claims } from './version-order.ts';

const checker = 'rw-register';
const realtime = variants.indexOf('-realtime');

/** Takes the options `consistency`, `keys` and `transactionOrder`. Others are `usage` errors. */
export function rwRegisterFrom(options: Readonly<Record<string, unknown>>): NamedChecker {
  const { keys, transactionOrder, ...others } = options;
  const level = levelFrom(checker, others, ['keys', 'transactionOrder']);
  const claimed: Claims = {
    keys: claimsFrom(keys),
    transactionOrder: orderFrom(transactionOrder),
  };
  return {
    name: checker,
    description: `transactions that write to registers and read them are ${level}`,
    spec: { checker, options: { ...options, consistency: level } },
    check({ history }, budget) {
      if (history.header.order !== undefined && claimed.keys.includes('linearizable'))
        throw dataError('--keys linearizable needs real time, which the history does not record');
      return judgeIsolation(
        { checker, level, kind: registerTransactions, inspect: inspectBy(claimed) },
        history,
        budget,
      );
    },
  };
}

/**
 * The claims about the order of a key's versions that a level implies. `claims` is ordered like the
 * variants: wfr always, sequential with client order, linearizable with real time.
 */
const impliedBy = (level: string): readonly KeyClaim[] => claims.slice(0, variantOf(level) + 1);

/** Whether every serial order of the variant also orders the versions as claimed. */
const claimsFollowFromSerialOrder = (
  { keys, transactionOrder }: Claims,
  variant: number,
): boolean =>
  transactionOrder === undefined && keys.every((claim) => claims.indexOf(claim) <= variant);

/**
 * The register-specific step of the shared pipeline (`judge`). It reports the anomalies that single
 * reads prove, and returns functions that add the dependency edges.
 */
const inspectBy =
  (claimed: Claims) =>
  ({ level, txns, words, anomalies, meter }: AnalysisContext): DependencyAnalysis => {
    const known = knownToHaveHappened(txns);
    const reads = knownReadsOf(txns, known, meter);
    const earlierMop = earlierMops(txns, meter);
    const { later } = writeNeighbours(txns, earlierMop);
    findBadReads(txns, reads, later, words, anomalies, meter);
    findInternalRegisterAnomalies(txns, reads, earlierMop, words, anomalies);
    findLostUpdates(txns, known, earlierMop, words, anomalies);
    const isVersion = versionsAmong(txns, known, later);
    // The pipeline calls `addRegisterEdges` first, which sets `touches` (each transaction's
    // accesses to each key) and `versions` (their order). `forcedCycles` sets `forced`.
    let touches: Touches | undefined;
    let versions: Graph | undefined;
    let forced: ForcedCycles | undefined;
    const dependency = registerDependencyEvidence(txns, () => versions!, words);
    const isSerialByVariant: (boolean | undefined)[] = [];
    const isSerial = (variant: number): boolean =>
      (isSerialByVariant[variant] ??=
        claimsFollowFromSerialOrder(claimed, variant) &&
        hasSerialOrder({ txns, known, reads, isVersion }, variant, meter));
    return {
      known,
      reads,
      explain: (from, to, kind) =>
        kind === inferred
          ? inference(txns, words, from, to, forced!.inferenceOf(from, to))
          : dependency(from, to, kind),
      addDataEdges(edges) {
        touches = touchesOf(txns, known, isVersion, meter);
        versions = versionGraph(txns, touches, claimed, { words, anomalies, meter });
        addRegisterEdges(txns, known, reads, versions, edges, meter);
        return () => unorderedRegisterKeys(txns, touches!, versions!, meter);
      },
      // Without claims, little is known about the order of versions, so the search for a serial
      // order is nearly always needed. Running it first saves building the graph if it succeeds.
      proveAcyclic: () =>
        claimed.keys.length === 0 && variantOf(level) === realtime && isSerial(realtime)
          ? { dependencies: dependenciesWithoutClaims(txns, known, reads, isVersion) }
          : undefined,
      hasSerialOrder: isSerial,
      forcedCycles(graph, variant) {
        forced = forcedCycles(txns, known, graph, variant, meter);
        return forced.cycles;
      },
      addDataEdgesInOrder(edges, order) {
        const versionCycles = simpleAnomalyList();
        const assumed = { ...claimed, keys: claimed.keys.concat(impliedBy(level)), writers: order };
        const completed = versionGraph(txns, touches!, assumed, {
          words,
          anomalies: versionCycles,
          meter,
        });
        addRegisterEdges(txns, known, reads, completed, edges, meter);
        return versionCycles.counts.size === 0 ? earlierWriters(txns, completed) : undefined;
      },
    };
  };

/** Parses the option `keys`, which is a list or a comma-separated string. */
function claimsFrom(keys: unknown): readonly KeyClaim[] {
  if (keys === undefined) return [];
  const named: readonly unknown[] = typeof keys === 'string' ? keys.split(',') : [keys].flat();
  for (const name of named)
    if (!(claims as readonly unknown[]).includes(name))
      throw usageError(`--keys: ${String(name)} is not known`, nearestHint(String(name), claims));
  return named as readonly KeyClaim[];
}

function orderFrom(order: unknown): readonly number[] | undefined {
  if (order === undefined) return undefined;
  if (!Array.isArray(order) || !order.every(Number.isSafeInteger))
    throw usageError('transactionOrder must be a list of the indexes of invocations');
  if (new Set(order).size !== order.length) throw usageError('transactionOrder has an index twice');
  return order as readonly number[];
}
