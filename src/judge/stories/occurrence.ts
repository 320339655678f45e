/** Locates a finding in the run: when it happened, and which operations or trace events show it. */
import { eachEntry } from '../../core/history/entry-columns.ts';
import { type Entry, type History, isClient } from '../../core/history/entry.ts';
import type { Traced } from '../../core/model/trace.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { answerTo } from './circumstances.ts';

export interface Call {
  readonly invoke: Entry;
  readonly answer: Entry;
}

/** Times count from the run's origin. */
export interface Occurrence {
  /** The successful operations, beginning with the one that showed the violation. */
  readonly calls: readonly Call[];
  /** The operation that the first of `calls` should have seen, or whose effect it repeated. */
  readonly missed: Call | undefined;
  readonly evidence: readonly Traced[];
  readonly nodes: readonly string[];
  readonly fromNs: number;
  readonly toNs: number;
}

const evidenceMax = 20;

/**
 * Finding types whose evidence begins with two operations that had the same effect, in any order.
 */
const duplicates = new Set(['duplicated-element', 'duplicated-record', 'duplicate-id']);

/** Finding types whose evidence may begin with the earlier of two operations. */
const earlierFirst = new Set([
  ...duplicates,
  'inconsistent-offset',
  'unordered-sends',
  'unrepeatable-snapshot',
  'lost-record',
  'lost-value',
  'held-by-two',
  'stale-token',
  'stale-token-accepted',
]);

/** Undefined for a finding without times. */
export function occurrenceOf(finding: Finding, history: History): Occurrence | undefined {
  const entries = [...new Set(finding.entries.slice(0, evidenceMax))].flatMap(
    (index) => eachEntry(history, index).next().value ?? [],
  );
  const completed = entries.flatMap((entry) => callOf(entry, history) ?? []);
  const calls = completed.filter(({ answer }) => answer.type === 'ok');
  if (calls.length > 0 && calls[0]!.invoke === entries[0])
    return ofCalls(finding, calls, completed);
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

/** The events of a broken invariant. The details of a user's finding may be anything. */
export function tracedEvidence({ details }: Finding): Traced[] {
  const events = (details as { events?: unknown } | null | undefined)?.events;
  if (!Array.isArray(events)) return [];
  return (events as (Partial<Traced> | null)[])
    .filter((event): event is Traced => typeof event?.timeNs === 'number')
    .slice(-evidenceMax);
}

function ofCalls(
  { type }: Finding,
  successful: readonly Call[],
  completed: readonly Call[],
): Occurrence {
  const calls = earlierFirst.has(type)
    ? [
        ...successful.slice(0, 2).toSorted((a, b) => b.answer.index - a.answer.index),
        ...successful.slice(2),
      ]
    : successful;
  const observer = calls[0]!;
  const earlier = calls
    .slice(1, type === 'lost-element' || earlierFirst.has(type) ? 2 : undefined)
    .filter(({ answer }) => answer.index < observer.invoke.index)
    .toSorted((a, b) => b.answer.index - a.answer.index);
  // An operation that was applied twice was often retried, and ended without a response.
  const missed =
    duplicates.has(type) || type === 'counter-too-high'
      ? (calls[1] ?? completed[1])
      : (earlier.find(({ invoke }) => !invoke.f.includes('read')) ?? earlier[0]);
  const nodes = calls.flatMap(({ answer }) => answer.node ?? []);
  return {
    calls,
    missed,
    evidence: [],
    nodes,
    fromNs: Math.min(observer.invoke.timeNs, (missed ?? observer).invoke.timeNs),
    toNs: observer.answer.timeNs,
  };
}

function callOf(invoke: Entry, history: History): Call | undefined {
  if (invoke.type !== 'invoke' || !isClient(invoke.process)) return undefined;
  const answer = answerTo(invoke, history);
  return answer && { invoke, answer };
}
