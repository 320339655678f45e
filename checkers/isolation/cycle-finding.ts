/** Converts a cycle for the report: transactions, and the reason for each dependency. */
import type {
  DependencyName,
  IsolationCycle,
  IsolationStep,
} from '../../src/core/findings/isolation.ts';
import type { AnomalyCycle } from './cycles/search.ts';
import { inferred, kinds } from './cycles/graph.ts';
import type { TransactionFormatter } from './findings.ts';

/** The evidence for a dependency: the key and values if there are any, and a sentence. */
export interface DependencyEvidence {
  readonly key?: string;
  readonly values?: readonly string[];
  readonly neverRead?: true;
  readonly description: string;
}

/** Explains a data dependency. This file explains real-time and client order itself. */
export type Explain = (from: number, to: number, kind: number) => DependencyEvidence;

/**
 * Describes each step from one transaction of the cycle to the next. `transactionCount` tells
 * transactions from moments: the nodes from that number up, which stand for points in real time
 * (`cycles/order-edges.ts`). Moments are left out. That is sound because each transaction before a
 * moment completed before all that follow it began.
 */
export function describeCycle(
  cycle: AnomalyCycle,
  transactionCount: number,
  words: TransactionFormatter,
  explain: Explain,
): IsolationCycle {
  const positions = [...cycle.nodes.keys()].filter(
    (position) => cycle.nodes[position]! < transactionCount,
  );
  const steps = positions.map((position, i): IsolationStep => {
    const from = cycle.nodes[position]!;
    const to = cycle.nodes[positions[(i + 1) % positions.length]!]!;
    const kind = cycle.kinds[position]!;
    const evidence = evidenceOf(from, to, kind, words, explain);
    const before = words.transaction(from);
    const after = words.transaction(to);
    return Object.assign({ from: before, to: after, because: kindNames.get(kind)! }, evidence);
  });
  return { steps };
}

function evidenceOf(
  from: number,
  to: number,
  kind: number,
  { name }: TransactionFormatter,
  explain: Explain,
): DependencyEvidence {
  if (kind === kinds.realtime)
    return { description: `${name(from)} had completed before ${name(to)} began` };
  if (kind === kinds.process)
    return { description: `one client did ${name(from)} before ${name(to)}` };
  return explain(from, to, kind);
}

/** The name in the report for each kind of edge. An inferred edge is an order of commits. */
const kindNames = new Map<number, DependencyName>([
  ...Object.entries(kinds).map(([name, bit]) => [bit, name as DependencyName] as const),
  [inferred, 'commit'],
]);
