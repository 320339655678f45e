/**
 * An invariant: one claim about how nodes interact, judged from their traces.
 *
 * It holds, or it is violated by specific events, or the trace had no data. The last is
 * `vacuous` and makes the verdict unknown: an invariant without any relevant event has not been
 * tested.
 */
import type { TrueTimeNs } from '../time.ts';
import type { Trace, TraceEventName, Traced } from '../model/trace.ts';

export interface Invariant<Name extends TraceEventName = TraceEventName> extends Claim<Name> {
  check(trace: Trace, healedNs?: HealedNs): InvariantResult;
  /**
   * Starts to judge a run event by event, so that one pass over its traces serves many invariants.
   * Without it, `check` reads the traces in a separate pass.
   */
  begin?(run: TracedRun): EventJudge<Name>;
}

interface Claim<Name extends TraceEventName> {
  /** The checker's name, and the type of its findings. */
  readonly name: string;
  /** The claim, in one sentence. */
  readonly description: string;
  /** The types of events that it is judged from. */
  readonly reads: readonly Name[];
  /**
   * The events of a violation prove it, whatever other nodes have traced, so it stands even if
   * traces are missing. Without this flag, missing events might explain a violation.
   */
  readonly provedByItsEvents?: true;
}

/** When all faults had ended permanently; undefined for a run that ended earlier. */
export type HealedNs = () => TrueTimeNs | undefined;

export interface TracedRun {
  /** The traces from their beginning, to look up what was not worth remembering. */
  readonly trace: Trace;
  readonly healedNs: HealedNs;
}

/** Gets the events that the invariant reads, in the order of true time. */
export interface EventJudge<Name extends TraceEventName = TraceEventName> {
  /** Returns a judgement if this event decides it. Then no more events follow. */
  onEvent(event: Traced<Name>): InvariantResult | undefined;
  /** Called when no events are left. */
  atEnd(): InvariantResult;
}

/** An invariant that is judged event by event. */
export const eventInvariant = <Name extends TraceEventName>(
  claim: Claim<Name> & { begin(run: TracedRun): EventJudge<Name> },
): Invariant<Name> => ({
  ...claim,
  check(trace, healedNs = () => undefined) {
    const judge = claim.begin({ trace, healedNs });
    for (const event of trace.of(...claim.reads)) {
      const judgement = judge.onEvent(event);
      if (judgement !== undefined) return judgement;
    }
    return judge.atEnd();
  },
});

export type InvariantResult =
  | {
      readonly kind: 'held';
      readonly summary: string;
      readonly judged?: number;
      /** The roles of a user's system in which it had no data. */
      readonly idleRoles?: readonly string[];
      readonly caveats?: readonly Caveat[];
    }
  /** `lacked` has the unmet needs of an invariant of a user's system. */
  | {
      readonly kind: 'vacuous';
      readonly summary: string;
      readonly lacked?: readonly string[];
      readonly caveats?: readonly Caveat[];
    }
  /** The events are the evidence, the earliest first. */
  | {
      readonly kind: 'violated';
      readonly summary: string;
      readonly events: readonly Traced[];
      /** Something did not happen in time. Otherwise it is a violation of safety. */
      readonly isLiveness?: true;
    };

/** What keeps an invariant of a user's system from simply holding, and proves no violation. */
export interface Caveat {
  readonly summary: string;
  readonly events: readonly Traced[];
  /** Nothing that dsp observed explains the events, so the run is `unknown`. */
  readonly isUndecided?: true;
}

/** `judged` counts the cases of an invariant that also holds in a run without any. */
export const held = (summary: string, judged?: number): InvariantResult => ({
  kind: 'held',
  summary,
  ...(judged !== undefined && { judged }),
});
export const vacuous = (summary: string): InvariantResult => ({ kind: 'vacuous', summary });
/** `events` are the evidence, the earliest first. */
export const violated = (summary: string, events: readonly Traced[]): InvariantResult => ({
  kind: 'violated',
  summary,
  events,
});
/** A violation of liveness. */
export const stalled = (summary: string, events: readonly Traced[]): InvariantResult => ({
  kind: 'violated',
  summary,
  events,
  isLiveness: true,
});
