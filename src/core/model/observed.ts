/** Events that dsp observed in a user's system, and what is known about their order. */
import type { Seen, Traced, TraceEventName } from './trace.ts';

export type Observed<Name extends TraceEventName = TraceEventName> = Traced<Name> & {
  readonly seen: Seen;
};

/** The part of an observed event that says where and when it was seen. */
export type ObservedStamp = Pick<Observed, 'node' | 'number' | 'timeNs' | 'seen'>;

/** The events in the details of a user's finding may have any value as `seen`. */
export const isObserved = (event: Traced): event is Observed =>
  typeof event.seen?.stream === 'string';

export const isFromStatus = ({ seen }: ObservedStamp): boolean => seen.source === 'status';

/** Whether the user has declared that neither a crash nor a failed write may take it back. */
export const isBinding = ({ seen }: ObservedStamp): boolean => seen.logged !== undefined;

/**
 * Whether `a` certainly happened before `b`. The order of arrival does not show that: a line waits
 * in a buffer while a later status is already back, and one status reply overtakes another.
 */
export function precedes(a: ObservedStamp, b: ObservedStamp): boolean {
  if (a.node === b.node) {
    if (a.seen.start !== b.seen.start) return a.seen.start < b.seen.start;
    const areLines = a.seen.line !== undefined && b.seen.line !== undefined;
    if (areLines && a.seen.stream === b.seen.stream) return a.seen.line < b.seen.line;
  }
  return a.timeNs < b.seen.sinceNs;
}
