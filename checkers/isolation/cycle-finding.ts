/** Converts a cycle for the report: transactions, and the reason for each dependency. */
import { withSays } from '../../src/core/model/described.ts';
import type {
  DependencyName,
  IsolationCycle,
  IsolationStep,
} from '../../src/core/findings/isolation.ts';
import type { Cycle } from './cycles/search.ts';
import { inferred, kinds } from './cycles/graph.ts';
import type { Words } from './findings.ts';

/** The evidence for a dependency: the key and values if there are any, and a sentence. */
export interface Evidence {
  readonly key?: string;
  readonly values?: readonly string[];
  readonly neverRead?: true;
  readonly description: string;
}

/** Explains data dependencies; real-time and client order are explained here. */
export type Explain = (from: number, to: number, kind: number) => Evidence;

/**
 * Moments are left out, because each transaction before one completed before all that follow it.
 */
export function cycleOf(
  cycle: Cycle,
  transactions: number,
  words: Words,
  explain: Explain,
): IsolationCycle {
  const places = [...cycle.nodes.keys()].filter((place) => cycle.nodes[place]! < transactions);
  const steps = places.map((place, at): IsolationStep => {
    const from = cycle.nodes[place]!;
    const to = cycle.nodes[places[(at + 1) % places.length]!]!;
    const kind = cycle.kinds[place]!;
    const evidence = evidenceOf(from, to, kind, words, explain);
    const before = words.transaction(from);
    const after = words.transaction(to);
    return Object.assign({ from: before, to: after, because: kindNames.get(kind)! }, evidence);
  });
  return { steps: steps.map(withSays) };
}

function evidenceOf(
  from: number,
  to: number,
  kind: number,
  { name }: Words,
  explain: Explain,
): Evidence {
  if (kind === kinds.realtime)
    return { description: `${name(from)} had completed before ${name(to)} began` };
  if (kind === kinds.process)
    return { description: `one client did ${name(from)} before ${name(to)}` };
  return explain(from, to, kind);
}

const kindNames = new Map<number, DependencyName>([
  ...Object.entries(kinds).map(([name, bit]) => [bit, name as DependencyName] as const),
  [inferred, 'commit'],
]);
