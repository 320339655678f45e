/**
 * Which nodes and links each fault may have affected, and when, according to its nemesis's records.
 *
 * This is an upper bound, for claims that need nodes on which no fault can have had any effect: a
 * fault counts from its start until it is proved to be undone, for every node and link that its
 * evidence names.
 */
import { firedNames } from '../../src/core/model/assertions.ts';
import { missedFaults } from '../../src/core/faults/fault-effect.ts';
import { fields } from '../../src/core/data/fields.ts';
import { aimOf, sidesOf } from '../../src/core/faults/fault-aim.ts';
import {
  type Entry,
  isNemesis,
  phaseProcess,
  type ProcessId,
} from '../../src/core/history/entry.ts';
import { pairsOf } from '../../src/core/history/operation.ts';
import { nodeExited } from '../unexpected-exits.ts';
import { fieldOf } from './marks.ts';

export interface Disturbance {
  /** The entry of the history that started it. */
  readonly index: number;
  /**
   * For example `partition deaf-leader` or `kill minority`; `exit` for a node that ended by itself.
   */
  readonly what: string;
  readonly fromNs: number;
  /** Infinite for a fault that was never proved to be undone. */
  readonly toNs: number;
  /**
   * Nodes and links, such as `n1` and `n1→n2`; undefined if no evidence names them, so that any may
   * be affected.
   */
  readonly touched: ReadonlySet<string> | undefined;
  /** For a partition that leaves other nodes alone: the groups that it cuts from each other. */
  readonly sides?: readonly (readonly string[])[];
  /** The leader when it started, according to the nodes. */
  readonly leader?: string;
  /** It was found to have hit nothing. */
  readonly missed?: true;
}

/** In the order of their starts. `marks` are the entries of nemeses and phases. */
export function disturbancesIn(
  marks: readonly Entry[],
  nodes: readonly string[],
): readonly Disturbance[] {
  const exits = marks
    .filter(({ process, f }) => process === phaseProcess && f === nodeExited)
    .map((mark) => ({
      index: mark.index,
      what: 'exit',
      fromNs: mark.timeNs,
      toNs: Number.POSITIVE_INFINITY,
      touched: new Set([String(fieldOf(mark, 'node'))]),
    }));
  return [...exits, ...faultsIn(marks, nodes)].toSorted((a, b) => a.fromNs - b.fromNs);
}

/** From last to first: each fault lasts until the next healing by its nemesis. */
function faultsIn(marks: readonly Entry[], nodes: readonly string[]): readonly Disturbance[] {
  const faults: Disturbance[] = [];
  const missed = missedFaults(marks);
  const undoneNs = new Map<ProcessId, number>();
  const fired = new Map<ProcessId, string>();
  const actions = [...pairsOf(marks, ({ process }) => isNemesis(process))];
  for (const [invoke, completion] of actions.toReversed()) {
    const { f, process } = invoke;
    if (f === 'stop' && completion?.type === 'ok') undoneNs.set(process, completion.timeNs);
    if (f === 'stop') fired.set(process, firedNames(completion?.value));
    // A skipped fault has changed nothing.
    if (f !== 'start' || completion?.type === 'fail') continue;
    const evidence = completion && fieldOf(completion, 'evidence');
    const leader = (evidence as { leader?: unknown } | null | undefined)?.leader;
    const sides = sidesOf(completion?.value);
    faults.push({
      index: invoke.index,
      what: `${nameOf(invoke, completion)} ${fired.get(process) ?? ''}`.trimEnd(),
      ...(sides && { sides }),
      fromNs: invoke.timeNs,
      toNs: undoneNs.get(process) ?? Number.POSITIVE_INFINITY,
      touched: isOpaque(evidence) ? undefined : namedIn(evidence, nodes),
      ...(typeof leader === 'string' && nodes.includes(leader) ? { leader } : {}),
      ...(completion !== undefined && missed.has(completion.index) ? { missed: true } : {}),
    });
  }
  return faults;
}

/** A user's nemesis may affect more than its targets. */
const isOpaque = (evidence: unknown): boolean =>
  evidence === undefined || fields(evidence)['custom'] === true;

function nameOf(start: Entry, completion: Entry | undefined): string {
  const aim = aimOf({ ...fields(completion?.value), ...fields(start.value) });
  return [String(start.process).replace('nemesis:', ''), aim].join(' ').trim();
}

/**
 * Links wherever they are named, and nodes with a state in the evidence: `{ after: { n1: 'dead' }
 * }`.
 */
function namedIn(evidence: unknown, nodes: readonly string[]): ReadonlySet<string> | undefined {
  const found = new Set<string>();
  const visit = (value: unknown): void => {
    if (typeof value === 'string' && value.includes('→')) found.add(value);
    if (typeof value !== 'object' || value === null) return;
    for (const [key, inner] of Object.entries(value)) {
      if (nodes.includes(key)) found.add(key);
      visit(inner);
    }
  };
  visit(evidence);
  return found.size === 0 ? undefined : found;
}
