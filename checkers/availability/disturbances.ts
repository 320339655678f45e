/**
 * Works out which nodes and links each fault or unexpected exit may have affected, and when.
 *
 * This is an upper bound, for checks that need nodes which no fault can have affected. A fault
 * counts from its start until it is proved to be undone, for every node and link that its nemesis
 * recorded as evidence.
 */
import { type Fault, faultTimeline } from '../../src/core/faults/timeline.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import { firedNames } from '../../src/core/model/assertions.ts';
import { fields } from '../../src/core/data/fields.ts';
import { targetLabelOf, sidesOf } from '../../src/core/faults/fault-aim.ts';
import { isLinkName } from '../../src/core/model/ids.ts';
import { isCoveredExit, nodeExited, nodeRecovered } from '../exit-marks.ts';
import { fieldOf } from './marks.ts';

export interface FaultImpact {
  /** The entry of the history that started it. */
  readonly index: number;
  /** That of its nemesis, such as `partition`; `exit` for an unexpected exit. */
  readonly family: string;
  /** For example `partition deaf-leader` or `kill minority`; `exit` for an unexpected exit. */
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
  /** Absent for an exit. */
  readonly source?: Fault;
}

/** Sorted by start time. `marks` are the entries of nemeses and phases. */
export function faultImpactsIn(
  marks: readonly Entry[],
  nodes: readonly string[],
): readonly FaultImpact[] {
  const recoveredNs = recoveryTimes(marks);
  const exits = marks
    .filter(({ process, f }) => process === phaseProcess && f === nodeExited)
    .map((mark) => ({
      index: mark.index,
      family: 'exit',
      what: 'exit',
      fromNs: mark.timeNs,
      toNs: recoveredNs.get(mark) ?? Number.POSITIVE_INFINITY,
      touched: new Set([String(fieldOf(mark, 'node'))]),
    }));
  // Of faults that start at the same instant, the one that completed last is listed first.
  const completed = ({ start }: Fault) => start.completion?.index ?? Number.MAX_SAFE_INTEGER;
  const faults = faultTimeline(marks)
    .filter(({ outcome }) => outcome !== 'skipped')
    .toSorted((a, b) => completed(a) - completed(b))
    .map((fault) => disturbanceOf(fault, nodes));
  return [...exits, ...faults.toReversed()].toSorted((a, b) => a.fromNs - b.fromNs);
}

/** For each exit that a restart policy covered, when its node was ready again. */
function recoveryTimes(marks: readonly Entry[]): ReadonlyMap<Entry, number | undefined> {
  const nextRecoveryNs = new Map<unknown, number>();
  const times = new Map<Entry, number | undefined>();
  for (const mark of marks.toReversed()) {
    if (mark.f === nodeRecovered) nextRecoveryNs.set(fieldOf(mark, 'node'), mark.timeNs);
    if (isCoveredExit(mark)) times.set(mark, nextRecoveryNs.get(fieldOf(mark, 'node')));
  }
  return times;
}

function disturbanceOf(fault: Fault, nodes: readonly string[]): FaultImpact {
  const { invoke, completion } = fault.start;
  const { leader, custom, isStaged } = fault.evidence;
  // What the fault targeted, such as `minority`. It becomes part of `what`.
  const aim = targetLabelOf({ ...fields(completion?.value), ...fields(invoke.value) });
  const sides = sidesOf(completion?.value);
  return {
    source: fault,
    index: invoke.index,
    family: fault.family,
    what: [fault.family, aim, firedNames(fault.stop?.completion?.value)].filter(Boolean).join(' '),
    ...(sides && { sides }),
    fromNs: invoke.timeNs,
    toNs: fault.healedNs,
    // The evidence of a user's own nemesis (`custom`) has no known format, so it may touch
    // anything. During a scenario, even untouched nodes get no load.
    touched: custom || isStaged ? undefined : namedIn(fields(completion?.value)['evidence'], nodes),
    ...(leader !== undefined && nodes.includes(leader) && { leader }),
  };
}

/**
 * Collects the links that the evidence names anywhere, and the nodes that are keys in it, as in `{
 * after: { n1: 'dead' } }`.
 */
function namedIn(evidence: unknown, nodes: readonly string[]): ReadonlySet<string> | undefined {
  const found = new Set<string>();
  const visit = (value: unknown): void => {
    if (typeof value === 'string' && isLinkName(value)) found.add(value);
    if (typeof value !== 'object' || value === null) return;
    for (const [key, inner] of Object.entries(value)) {
      if (nodes.includes(key)) found.add(key);
      visit(inner);
    }
  };
  visit(evidence);
  return found.size === 0 ? undefined : found;
}
