/** Hand-written traces for tests of invariants: an event's time is its position in the list. */
import type { NodeId } from '../../src/core/model/ids.ts';
import type { TrueTimeNs } from '../../src/core/time.ts';
import {
  type Trace,
  type Traced,
  type TraceEventName,
  type TraceEvents,
  traceOf,
} from '../../src/core/model/trace.ts';

/** An event without its time and number. */
export type Untimed = Omit<Traced, 'timeNs' | 'number'>;

export const event = <Name extends TraceEventName>(
  node: string,
  name: Name,
  fields: TraceEvents[Name],
): Untimed => ({ node: node as NodeId, event: name, ...fields });

export const traceFrom = (...events: readonly Untimed[]): Trace =>
  traceOf(
    events.map((each, i) => Object.assign({ number: i, timeNs: i as TrueTimeNs }, each) as Traced),
  );
