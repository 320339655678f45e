/** Locates a finding in the run: when it happened, and which operations or trace events show it. */
import { eachEntry } from '../../core/history/entry-columns.ts';
import { type Entry, type History, isClient } from '../../core/history/entry.ts';
import type { Traced } from '../../core/model/trace.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { completionOfInvocation } from './circumstances.ts';
import { tracedEvidence } from '../../core/findings/event-evidence.ts';
import { duplicateTypes, earlierFirstTypes } from '../../core/findings/revealing-entry.ts';

/** A client's operation: the entries of its invocation and of its completion. */
export interface CompletedCall {
  readonly invoke: Entry;
  readonly completion: Entry;
}

/** Times count from the run's origin. */
export interface Occurrence {
  /** The successful operations, beginning with the one that showed the violation. */
  readonly calls: readonly CompletedCall[];
  /** The operation that the first of `calls` should have seen, or whose effect it repeated. */
  readonly missed: CompletedCall | undefined;
  /** The trace events that broke an invariant; empty if `calls` show the violation. */
  readonly evidence: readonly Traced[];
  readonly nodes: readonly string[];
  readonly fromNs: number;
  readonly toNs: number;
}

const evidenceMax = 20;

/** Undefined for a finding without times. */
export function occurrenceOf(finding: Finding, history: History): Occurrence | undefined {
  const entries = [...new Set(finding.entries.slice(0, evidenceMax))].flatMap(
    (index) => eachEntry(history, index).next().value ?? [],
  );
  const completed = entries.flatMap((entry) => callOf(entry, history) ?? []);
  const calls = completed.filter(({ completion }) => completion.type === 'ok');
  // If the evidence begins with a successful operation, a client has observed the violation.
  if (calls.length > 0 && calls[0]!.invoke === entries[0])
    return ofCalls(finding, calls, completed);
  // Otherwise the period is stated in the details, or spans all entries and events of the evidence.
  const evidence = tracedEvidence(finding);
  const { fromNs, toNs, node } = (finding.details ?? entries[0]?.value ?? {}) as Record<
    string,
    unknown
  >;
  const times =
    typeof fromNs === 'number' && typeof toNs === 'number'
      ? [fromNs, toNs]
      : [
          ...entries.map(({ timeNs }) => timeNs),
          ...evidence.map(({ timeNs }) => timeNs - history.header.originNs),
        ];
  if (times.length === 0) return undefined;
  const nodes = typeof node === 'string' ? [node] : evidence.map((event) => event.node);
  return {
    calls: [],
    missed: undefined,
    evidence,
    nodes,
    fromNs: Math.min(...times),
    toNs: Math.max(...times),
  };
}

/**
 * The occurrence of a violation that a client observed. `completed` also has unsuccessful calls.
 */
function ofCalls(
  { type }: Finding,
  successful: readonly CompletedCall[],
  completed: readonly CompletedCall[],
): Occurrence {
  // Puts the observer first. Where the evidence may be in either order, it is the later of the two.
  const calls = earlierFirstTypes.has(type)
    ? [
        ...successful.slice(0, 2).toSorted((a, b) => b.completion.index - a.completion.index),
        ...successful.slice(2),
      ]
    : successful;
  const observer = calls[0]!;
  // The calls that ended before the observer began, the latest first. For some types only the
  // second call of the evidence is a candidate.
  const earlier = calls
    .slice(1, type === 'lost-element' || earlierFirstTypes.has(type) ? 2 : undefined)
    .filter(({ completion }) => completion.index < observer.invoke.index)
    .toSorted((a, b) => b.completion.index - a.completion.index);
  // For a repeated effect, `missed` is the other operation, even an unsuccessful one: it was often
  // retried after it got no response. Otherwise it is the latest earlier write, or else read.
  const missed =
    duplicateTypes.has(type) || type === 'counter-too-high'
      ? (calls[1] ?? completed[1])
      : (earlier.find(({ invoke }) => !invoke.f.includes('read')) ?? earlier[0]);
  const nodes = calls.flatMap(({ completion }) => completion.node ?? []);
  return {
    calls,
    missed,
    evidence: [],
    nodes,
    fromNs: Math.min(observer.invoke.timeNs, (missed ?? observer).invoke.timeNs),
    toNs: observer.completion.timeNs,
  };
}

function callOf(invoke: Entry, history: History): CompletedCall | undefined {
  if (invoke.type !== 'invoke' || !isClient(invoke.process)) return undefined;
  const completion = completionOfInvocation(invoke, history);
  return completion && { invoke, completion };
}
