/** Ways to judge the events of a user's system that several patterns share. */
import type { Observed } from '../../src/core/model/observed.ts';
import { traceOf, type TraceEventName } from '../../src/core/model/trace.ts';
import { type EventJudge, type Invariant, violated } from '../../src/core/seams/invariant.ts';
import type { ObservedGroup, ObservedJudge } from '../../src/core/seams/observed-invariant.ts';

/**
 * Applies a demos' invariant to each stream of each process. That is sound if it relates only
 * events of one node, and expects nothing from before a start. `isCase` says whether the event is
 * compared with anything.
 */
export function eachStream<Name extends TraceEventName>(
  group: ObservedGroup,
  invariant: Invariant<Name>,
  isCase: (event: Observed<Name>) => boolean = () => true,
): ObservedJudge<Name> {
  const judges = new Map<string, EventJudge<Name>>();
  const begin = () => invariant.begin!({ trace: traceOf([]), healedNs: () => undefined });
  return {
    onEvent(event) {
      if (isCase(event)) group.countCase();
      return judges.getOrInsertComputed(group.streamOf(event), begin).onEvent(event);
    },
  };
}

interface Agreement<Event> {
  /** What was decided, such as a log index. Undefined skips the event. */
  subjectOf(event: Event): string | number | undefined;
  valueOf(event: Event): string | number;
  describe(first: Event, other: Event): string;
}

/** Requires all nodes to report the same value for a subject, in whatever order. */
export function agreeing<Name extends TraceEventName>(
  group: ObservedGroup,
  agreement: Agreement<Observed<Name>>,
): ObservedJudge<Name> {
  const firsts = new Map<string | number, Observed<Name>>();
  return {
    onEvent(event) {
      const subject = agreement.subjectOf(event);
      if (subject === undefined) return undefined;
      const first = firsts.getOrInsertComputed(subject, () => event);
      const pair = [first, event] as [Observed, Observed];
      if (agreement.valueOf(first) !== agreement.valueOf(event))
        return group.allKeptData(...pair)
          ? violated(agreement.describe(first, event), pair)
          : undefined;
      // A process that repeats itself confirms nothing.
      if (first.node !== event.node || first.seen.start !== event.seen.start) group.countCase();
      return undefined;
    },
  };
}

/** The first result of `judge` that is not undefined. */
export function firstViolation<Item, Violation>(
  items: Iterable<Item>,
  judge: (item: Item) => Violation | undefined,
): Violation | undefined {
  for (const item of items) {
    const violation = judge(item);
    if (violation !== undefined) return violation;
  }
  return undefined;
}
