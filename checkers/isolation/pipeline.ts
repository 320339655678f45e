/**
 * The pipeline that the isolation checkers share: parse the transactions, check single reads, build
 * the dependency graph, search it for cycles, and check whether unknown version orders leave the
 * verdict open. If the budget ends, the result has what was found so far.
 *
 * A version is one written value of a key. An edge A → B is ww if B overwrote A's write, wr if B
 * read it, and rw (an anti-dependency) if B overwrote what A read. A variant is the order that a
 * level respects besides data dependencies, as an index into `variants`: 0 for none, 1 for each
 * client's order, 2 for real time too. `meter` counts work and bytes of memory, and throws when
 * the check's budget is spent.
 */
import type { History } from '../../src/core/history/entry.ts';
import { stepLocator } from '../../src/core/history/step-locator.ts';
import type { Budget } from '../../src/core/seams/checker.ts';
import { type CheckResult, unknown } from '../../src/core/findings/verdict.ts';
import type { Explain } from './cycle-finding.ts';
import type { Components } from './cycles/components.ts';
import { edgeList, type EdgeList, type Graph } from './cycles/graph.ts';
import { addProcessEdges, addRealtimeEdges } from './cycles/order-edges.ts';
import { type AnomalyCycle, findCycles } from './cycles/search.ts';
import { withShortcuts } from './cycles/shortcuts.ts';
import {
  type SimpleAnomalies,
  simpleAnomalyList,
  type TransactionFormatter,
  transactionFormatter,
} from './findings.ts';
import { dependsOnVersionOrder, excludedBy, variantOf } from './levels/levels.ts';
import { searchedLevel } from './levels/searched-level.ts';
import { BudgetEnded, type Meter, meterOf } from '../meter.ts';
import { type TransactionKind, readTransactions } from './read-transactions.ts';
import { invocationOf, type Reads, somethingWasRead, type Transactions } from './transactions.ts';
import { isolationResultOf, vacuousIsolationResult } from './verdicts.ts';
import { type StatedOrder, statedOrder } from './stated-order.ts';
import type { EarlierOf } from './swaps.ts';
import { openKeys, type OrderAttempt } from './whole-orders.ts';

/** The part of a check that depends on the kind of transactions. */
export interface IsolationCheck {
  readonly checker: string;
  readonly level: string;
  readonly kind: TransactionKind;
  /** Finds the anomalies that single reads prove, and prepares the search for dependencies. */
  inspect(tools: AnalysisContext): DependencyAnalysis;
}

/** What the pipeline passes to `inspect`. */
export interface AnalysisContext {
  /** The level that is searched for. */
  readonly level: string;
  readonly txns: Transactions;
  readonly words: TransactionFormatter;
  readonly anomalies: SimpleAnomalies;
  readonly meter: Meter;
}

/** What `inspect` returns: the dependencies of one kind of transactions. */
export interface DependencyAnalysis {
  /** 1 for a transaction that is known to have happened. */
  readonly known: Uint8Array;
  readonly reads: Reads;
  readonly explain: Explain;
  /**
   * Adds the ww, wr and rw edges. Returns a function that finds the keys with two versions of
   * unknown order, as far as that affects transactions on a common cycle.
   */
  addDataEdges(edges: EdgeList): (components: Components) => readonly number[];
  /** Whether versions of unknown order matter only to transactions on a common cycle. */
  readonly isDecidedIfAcyclic?: boolean;
  /** Looks for a serial order that respects real time, which proves that there is no cycle. */
  proveAcyclic?(): { readonly dependencies: number } | undefined;
  /** Whether a serial order of all transactions was found that respects the variant's order. */
  hasSerialOrder?(variant: number): boolean;
  /** Some cycles that the level forbids and that exist in every order of versions. */
  forcedCycles?(graph: Graph, variant: number): readonly AnomalyCycle[];
  /**
   * Adds the data edges, assuming that versions of unknown order follow the `order` of their
   * writers, plus the order that the level implies. Without `order`, it adds only the latter.
   * Returns undefined if the versions cannot have that order. Otherwise it returns a function that
   * gives, for a dependency from `from` to `to`, the writer of the version that `to`'s was assumed
   * to follow.
   */
  addDataEdgesInOrder(edges: EdgeList, order?: Int32Array): EarlierOf | undefined;
}

/** A typical number of edges of all kinds for a small transaction; used only as a capacity. */
const edgesPerTransaction = 8;

/** Throws a `data` error for a history of other operations. */
export function judgeIsolation(
  question: IsolationCheck,
  history: History,
  budget: Budget,
): CheckResult {
  const meter = meterOf(budget);
  try {
    return judgeTransactions(
      question,
      readTransactions(history, question.kind, meter),
      history,
      meter,
    );
  } catch (thrown) {
    if (!(thrown instanceof BudgetEnded)) throw thrown;
    return {
      checker: question.checker,
      verdict: unknown('budget'),
      summary: thrown.message,
      findings: [],
    };
  }
}

/**
 * Runs the pipeline on parsed transactions. The result is `unknown` if there is no read to check.
 */
function judgeTransactions(
  question: IsolationCheck,
  txns: Transactions,
  history: History,
  meter: Meter,
): CheckResult {
  const { checker, kind } = question;
  const { header } = history;
  // The claimed level may not be decidable as it is, so a related one may be searched for.
  const level = searchedLevel(question.level, header.order);
  if (!somethingWasRead(txns) && !header.explanation?.length)
    return vacuousIsolationResult(checker, txns.count);
  // The file may be an excerpt: the explanation of one cycle by Elle, Jepsen's checker.
  const isExplanation = header.explanation !== undefined;
  const words = transactionFormatter(txns, kind);
  const stepAt = stepLocator(history);
  const stepOf = (transaction: number) => stepAt(invocationOf(txns, transaction));
  const anomalies = simpleAnomalyList(stepOf);
  const cycles: AnomalyCycle[] = [];
  const found = { checker, level: question.level, searched: level, txns, words, anomalies, cycles };
  // The steps below fill these in, so that `result()` is usable wherever the budget ends.
  let explain: Explain = () => ({ description: '' });
  let budgetEnded: BudgetEnded | undefined;
  let dependencies = 0;
  let undecidedKeys: readonly number[] = [];
  const result = (): CheckResult => {
    const figures = { transactions: txns.count, dependencies, cycles: cycles.length };
    return isolationResultOf({
      ...found,
      stepOf,
      explain,
      spent: budgetEnded,
      open: undecidedKeys,
      figures,
      isExplanation,
    });
  };
  try {
    meter.stage('looking at reads');
    const inspection = question.inspect({ level, txns, words, anomalies, meter });
    const stated = statedOrder(header.explanation ?? [], txns, words, inspection);
    explain = stated.explain;
    // A shortcut: if no single read is wrong and a serial order exists, the graph is not needed.
    const proof =
      anomalies.counts.size === 0 && !isExplanation ? inspection.proveAcyclic?.() : undefined;
    dependencies = proof?.dependencies ?? 0;
    if (proof !== undefined) return result();
    meter.stage('looking for dependencies');
    const edges = edgeList(meter, edgesPerTransaction * txns.count);
    const graphOf = (data: EdgeList): Graph => graphWithOrder(data, txns, stated, meter);
    const unordered = inspection.addDataEdges(edges);
    dependencies = edges.size;
    const graph = graphOf(edges);
    findCycles(graph, txns.count, meter, (cycle) => cycles.push(withShortcuts(cycle, txns)));
    const anomalyNames = [...anomalies.counts.keys(), ...cycles.map(({ name }) => name)];
    // The rest decides whether the level holds under some order of the unordered versions.
    // `openKeys` does that with the next three functions. `tried` looks for cycles, assuming that
    // versions follow this order of their writers.
    const tryOrder = (order: Int32Array): OrderAttempt | undefined => {
      const data = edgeList(meter, dependencies);
      const earlierOf = inspection.addDataEdgesInOrder(data, order);
      if (earlierOf === undefined) return undefined;
      const cyclesInOrder: AnomalyCycle[] = [];
      findCycles(graphOf(data), txns.count, meter, (cycle) => cyclesInOrder.push(cycle));
      const isForbidden = excludedBy(cyclesInOrder.map(({ name }) => name)).has(level);
      return { isForbidden, cycles: cyclesInOrder, earlierOf };
    };
    // The graph with only the order of versions that the level itself implies.
    const implied = (): Graph => {
      const data = edgeList(meter, dependencies);
      return inspection.addDataEdgesInOrder(data) === undefined ? graph : graphOf(data);
    };
    // Looks for cycles that exist in every order of versions, and adds them to the findings.
    const isRefuted = (): boolean => {
      const forced = inspection.forcedCycles?.(graph, variantOf(level)) ?? [];
      cycles.push(...forced);
      return excludedBy(forced.map(({ name }) => name)).has(level);
    };
    const isDecided = cycles.length === 0 && inspection.isDecidedIfAcyclic === true;
    const isViolated = (): boolean => excludedBy(anomalyNames).has(level);
    if (!isDecided && dependsOnVersionOrder(level) && !isViolated())
      undecidedKeys = openKeys(
        graph,
        txns,
        variantOf(level),
        { ...inspection, unordered, isRefuted, implied, tryOrder },
        meter,
      );
  } catch (thrown) {
    if (!(thrown instanceof BudgetEnded)) throw thrown;
    budgetEnded = thrown;
  }
  return result();
}

/** Completes the data edges with the order that Elle states, client order and real time. */
function graphWithOrder(
  data: EdgeList,
  txns: Transactions,
  stated: StatedOrder,
  meter: Meter,
): Graph {
  stated.addEdges(data);
  addProcessEdges(txns, stated.known, data);
  return data.toGraph(
    txns.hasRealTime ? addRealtimeEdges(txns, stated.known, data, meter) : txns.count,
  );
}
