/**
 * Clues: facts from the traces that help to explain a finding, such as a node that restarted with a
 * shorter log. A clue says what the nodes recorded. It claims no cause and changes no verdict.
 */
import type { TraceEventName, Traced } from '../model/trace.ts';

export interface ClueFinder<Name extends TraceEventName = TraceEventName> {
  readonly name: string;
  readonly reads: readonly Name[];
  /**
   * Its clues are also true of events that dsp observed from outside, which may be late, repeated
   * or missing: they rest on no duration, no count, no order between streams and no absent event.
   * Other finders do not get such events.
   */
  readonly acceptsObserved?: true;
  /**
   * Gets its events of the whole run. Of the clues up to the finding's end, only the one nearest to
   * the finding is shown.
   */
  find(events: readonly Traced<Name>[], subject: ClueSubject): Iterable<TracedClue>;
}

/** The finding to explain. Times are true times, as in traces. */
export interface ClueSubject {
  readonly type: string;
  readonly summary: string;
  /** The key that the summary names. */
  readonly key: string | undefined;
  /** The events that broke an invariant; empty for other findings. */
  readonly evidence: readonly Traced[];
  /** Its successful operations, beginning with the one that showed the violation. */
  readonly calls: readonly SubjectCall[];
  readonly fromNs: number;
  readonly toNs: number;
  /** The size of the cluster. */
  readonly members: number;
}

export interface SubjectCall {
  readonly client: number;
  readonly f: string;
  /** The node that the response came from: the leader, if another node relayed it. */
  readonly node: string | undefined;
  readonly fromNs: number;
  readonly toNs: number;
}

export interface TracedClue {
  readonly sentence: string;
  /** The events to draw, each with a few words that complete "the node …". */
  readonly moments: readonly (readonly [event: Traced, text: string])[];
  /** Its sentence says that a node restarted, so the general clue about restarts is left out. */
  readonly mentionsRestart?: boolean;
}

export const clue = (sentence: string, ...moments: TracedClue['moments']): TracedClue => ({
  sentence,
  moments,
});

export const aboutRestart = (found: TracedClue, mentionsRestart = true): TracedClue => ({
  ...found,
  mentionsRestart,
});

/** Infers the type of the events from `reads`. */
export const clueFinder = <Name extends TraceEventName>(finder: ClueFinder<Name>): ClueFinder =>
  finder;

export const only = <Name extends TraceEventName>(
  events: readonly Traced[],
  ...names: readonly Name[]
): Traced<Name>[] =>
  events.filter(({ event }) => names.includes(event as Name)) as unknown as Traced<Name>[];

/** The last of `events` at the given node, up to the given time. */
export const lastAt = <Event extends Traced>(
  events: readonly Event[],
  reference: { readonly node: string | undefined; readonly timeNs: number },
): Event | undefined =>
  events.findLast(({ node, timeNs }) => node === reference.node && timeNs <= reference.timeNs);

/** The distinct nodes of the events, as text: `n1 n3`. */
export const nodesOf = (events: readonly Traced[]): string =>
  [...new Set(events.map(({ node }) => node))].toSorted().join(' ');
