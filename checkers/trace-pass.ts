/**
 * Judges many invariants in one pass over the traces, because reading a long trace takes longer
 * than judging it.
 *
 * A trace has the internal events that the nodes recorded. An invariant with `begin` can be fed one
 * event at a time, and shares the pass. Any other reads the trace alone. A trace is torn if events
 * are missing or damaged, and its reader then reports a `TornTrace` error.
 */
import type { Invariant, InvariantResult, TracedRun } from '../src/core/seams/invariant.ts';
import { TornTrace, type Trace, type Traced } from '../src/core/model/trace.ts';

/** The judgement of an invariant, or the reason why there is none. */
export type InvariantOutcome = InvariantResult | Error;

export interface TracePass {
  /** Takes the events of all nodes in the order of true time. */
  read(event: Traced | Error): void;
  /** Decides the invariants that no event has decided. */
  end(): void;
}

/** The outcome of each invariant by its name. */
export function judgeTraces(
  invariants: readonly Invariant[],
  run: TracedRun,
): ReadonlyMap<string, InvariantOutcome> {
  const { trace } = run;
  const outcomes = new Map<string, InvariantOutcome>();
  const alone = invariants.filter((each) => each.begin === undefined);
  const together = invariants.filter((each) => each.begin !== undefined);
  const wanted = new Set(together.flatMap(({ reads }) => reads));
  const pass = openPass(together, run, (invariant, outcome) => {
    if (outcome === 'alone') alone.push(invariant);
    else outcomes.set(invariant.name, outcome);
  });
  for (const event of trace.withErrors?.(wanted) ?? trace.of(...wanted)) {
    pass.read(event);
    if (outcomes.size + alone.length === invariants.length) break;
  }
  pass.end();
  for (const invariant of alone) outcomes.set(invariant.name, judgeAlone(invariant, run));
  return outcomes;
}

/**
 * Starts a pass that feeds events to the invariants. `decided` is called once for each invariant.
 * The outcome `alone` means that an event which the invariant reads is damaged, so it needs a
 * separate pass.
 */
export function openPass(
  invariants: readonly Invariant[],
  { trace, healedNs }: TracedRun,
  decided: (invariant: Invariant, outcome: InvariantOutcome | 'alone') => void,
): TracePass {
  // `remains` is the readable part of the trace, which never throws.
  const run = { trace: trace.remains ?? trace, healedNs };
  // The undecided invariants, by the names of the events that they read.
  const byEvent = new Map<string, Set<OpenInvariant>>();
  const undecided = new Set<OpenInvariant>();
  for (const invariant of invariants) {
    const follower: OpenInvariant = { invariant, judge: invariant.begin!(run), torn: undefined };
    undecided.add(follower);
    for (const name of invariant.reads)
      byEvent.set(name, (byEvent.get(name) ?? new Set()).add(follower));
  }
  const decide = (follower: OpenInvariant, outcome: InvariantOutcome | 'alone') => {
    undecided.delete(follower);
    for (const name of follower.invariant.reads) byEvent.get(name)!.delete(follower);
    decided(follower.invariant, outcome);
  };
  return {
    read(event) {
      if (event instanceof Error) {
        for (const follower of undecided) {
          const outcome = afterError(follower, event);
          if (outcome !== undefined) decide(follower, outcome);
        }
        return;
      }
      for (const follower of byEvent.get(event.event) ?? []) {
        const outcome = outcomeOf(follower, event);
        if (outcome !== undefined) decide(follower, outcome);
      }
    },
    end() {
      for (const follower of undecided) decide(follower, outcomeOf(follower, undefined)!);
    },
  };
}

/** An invariant that is not decided yet. */
interface OpenInvariant {
  readonly invariant: Invariant;
  readonly judge: ReturnType<NonNullable<Invariant['begin']>>;
  /** Set where events are missing. */
  torn: TornTrace | undefined;
}

/** Handles an error in the trace. Returns the invariant's outcome, or undefined if it goes on. */
function afterError(follower: OpenInvariant, error: Error): Error | 'alone' | undefined {
  if (!(error instanceof TornTrace)) return error;
  // A single event of this kind is damaged. That affects only the invariants that read it.
  if (error.kind !== undefined)
    return (follower.invariant.reads as readonly string[]).includes(error.kind)
      ? 'alone'
      : undefined;
  // Events are missing. Remember that, but do not overwrite a certain tear with another one.
  if (follower.torn?.isMaybeWhole !== false) follower.torn = error;
  return undefined;
}

/**
 * Passes an event to an invariant; undefined means the end of the trace. An error that it throws
 * becomes its outcome, so that other invariants are not affected.
 */
function outcomeOf(
  { invariant, judge, torn }: OpenInvariant,
  event: Traced | undefined,
): InvariantOutcome | undefined {
  try {
    const judgement = event === undefined ? judge.atEnd() : judge.onEvent(event);
    if (judgement === undefined || torn === undefined) return judgement;
    return holdsDespiteTear(judgement, invariant, torn) ? judgement : torn;
  } catch (thrown) {
    return thrown as Error;
  }
}

/** Judges an invariant in a pass of its own. */
function judgeAlone(invariant: Invariant, { trace, healedNs }: TracedRun): InvariantOutcome {
  const judge = (events: Trace) => invariant.check(events, healedNs);
  try {
    return judge(trace);
  } catch (thrown) {
    if (!(thrown instanceof TornTrace)) return thrown as Error;
    const judgement = trace.remains && judge(trace.remains);
    return judgement !== undefined && holdsDespiteTear(judgement, invariant, thrown)
      ? judgement
      : thrown;
  }
}

/**
 * Whether a judgement is trustworthy although the trace is torn. A violation is if no missing event
 * could explain it (`provedByItsEvents`). Any other judgement is only if the trace merely lacks its
 * end mark (`isMaybeWhole`).
 */
const holdsDespiteTear = (
  { kind }: InvariantResult,
  { provedByItsEvents }: Invariant,
  { isMaybeWhole }: TornTrace,
): boolean => (kind === 'violated' ? provedByItsEvents === true : isMaybeWhole);
