/**
 * Traces: events that nodes report about themselves, stamped with true time. The patterns'
 * invariants are judged from them.
 *
 * A trace is a node's own claim. It is used for what clients cannot see: which node led which
 * generation, how far the high-water mark went. What clients can see is judged from the history.
 */
import type { NodeId } from './ids.ts';
import type { LoggedWhen } from './system-events.ts';
import type { TrueTimeNs } from '../time.ts';

/** What happened to a node, with the type of each field, and how the report shows it. */
export interface EventLabel {
  readonly fields: Readonly<Record<string, keyof FieldTypes>> & {
    readonly [Field in keyof Stamp]?: never;
  };
  /** Fields that a user's events may have as well. */
  readonly optional?: EventLabel['fields'];
  /** Completes "the node …": `has an entry on disk`. */
  readonly description: string;
  /**
   * Where it is shown: in the timeline and in diagrams, in diagrams only, or only as evidence of a
   * finding.
   */
  readonly shown: 'timeline' | 'diagrams' | 'evidence';
  /**
   * For an event by which the node takes or loses a role, such as leader: it is drawn as a diamond
   * instead of a dot.
   */
  readonly role?: 'taken' | 'lost';
}

export type EventLabels = Readonly<Record<string, EventLabel>>;

interface FieldTypes {
  readonly number: number;
  readonly string: string;
  readonly node: NodeId;
  /** A number, or else a name. */
  readonly id: number | string;
}

/** The events that the labels describe, each with the types of its fields. */
export type EventsOf<Labels extends EventLabels> = {
  readonly [Name in keyof Labels]: {
    readonly [Field in keyof Labels[Name]['fields']]: FieldTypes[Labels[Name]['fields'][Field]];
  };
};

/** The events of any node program. */
export const nodeEvents = {
  started: {
    fields: { incarnation: 'number' },
    description: 'started; `incarnation` counts its starts on this disk',
    shown: 'timeline',
  },
  'line-skipped': {
    fields: {},
    description: 'printed a line that may have been an event, and that dsp could not read',
    shown: 'evidence',
  },
  refused: {
    fields: { reason: 'string' },
    description: 'refused to start or to continue, and ends',
    shown: 'timeline',
  },
  'invariant-promised': {
    fields: { name: 'string' },
    description: 'promises an invariant that correct designs may lack',
    shown: 'evidence',
  },
  // dsp records the following for the rules over a user's events.
  'fault-began': {
    fields: { family: 'string', kind: 'string' },
    description: 'may be hit by a fault from now on',
    shown: 'evidence',
  },
  'fault-missed': {
    fields: { family: 'string' },
    description: 'has turned out to be no target of that fault',
    shown: 'evidence',
  },
  'fault-ended': {
    fields: { family: 'string' },
    description: 'is free of that fault',
    shown: 'evidence',
  },
  'output-flushed': {
    fields: { stream: 'string', lagMsMax: 'number' },
    description: 'has shown that no line of this stream waits longer in a buffer',
    shown: 'evidence',
  },
  'wait-expired': {
    fields: {},
    description: 'has had the whole time for a recovery, and a rule still awaits an event',
    shown: 'evidence',
  },
  'release-declared': {
    fields: { name: 'string', source: 'string' },
    description: 'is expected to log this event when it loses a lock, by a matcher or as JSON',
    shown: 'evidence',
  },
  'event-unmatched': {
    fields: { name: 'string', nearest: 'string' },
    description: 'logged a line that resembles an event which no line has matched',
    shown: 'evidence',
  },
} satisfies EventLabels;

/**
 * Every event that a node may trace, with its fields. Each pattern adds its own in its `events.ts`:
 *
 *   declare module '../../../src/core/model/trace.ts' {
 *     interface TraceEvents extends EventsOf<typeof leaseEvents> {}
 *   }
 */
export interface TraceEvents extends EventsOf<typeof nodeEvents> {}

export type TraceEventName = keyof TraceEvents;

/** The fields that every traced event has. */
interface Stamp<Name extends string = string> {
  readonly node: NodeId;
  /** Counts the events from the node's start, from 0, so that a missing one is noticed. */
  readonly number: number;
  readonly timeNs: TrueTimeNs;
  readonly event: Name;
  /** Present if dsp observed the event from outside. Demo nodes write their own traces. */
  readonly seen?: Seen;
}

/**
 * How dsp observed an event. It happened between `sinceNs` and the stamp's `timeNs`, and any event
 * before or after it may have gone unobserved. Two events are known to be in order only if these
 * intervals do not overlap, or if they are lines of one stream of one node.
 */
export interface Seen {
  /** A status reply, a mapped log line, a JSON line meant for dsp, or dsp's own action. */
  readonly source: 'status' | 'log' | 'json' | 'dsp';
  /** For a line: `stdout` or `stderr`. Otherwise the same as `source`. */
  readonly stream: string;
  /** Which start of the node it belongs to, from 1. It keeps counting after an emptied disk. */
  readonly start: number;
  /** How often dsp had emptied the node's disk before this start [0]. */
  readonly disk?: number;
  /**
   * The earliest time at which it can have happened. For a line this is the node's start, because
   * output may be buffered for any time. For a status it is when the request was sent.
   */
  readonly sinceNs: TrueTimeNs;
  /** For a line of a node with rules: a later bound, from the stream's earlier flushes. */
  readonly afterNs?: number;
  /** What the user has declared about the line. No crash may take its values back. */
  readonly logged?: LoggedWhen;
  /** The event has a name that the user chose, and all its fields are strings. */
  readonly isCustom?: true;
  /**
   * Only events of one group are compared: `ROLE`, `ROLE/SHARD` or `/SHARD`. Absent for a system
   * with one group. `started` has no shard, and applies to all groups of its node.
   */
  readonly group?: string;
  /** The number of the line in its stream, from 1. */
  readonly line?: number;
  /** A mapped line, redacted and shortened. */
  readonly text?: string;
}

export type Traced<Name extends TraceEventName = TraceEventName> = {
  [N in Name]: Stamp<N> & TraceEvents[N];
}[Name];

/**
 * All nodes' traces of a run, merged by true time. Iterating throws a `TornTrace` where events are
 * missing or damaged.
 */
export interface Trace {
  of<Name extends TraceEventName>(...names: readonly Name[]): Iterable<Traced<Name>>;
  /**
   * Like `of`, but yields an error where `of` would throw it, and then the events that remain.
   * After a `TornTrace` with a `kind`, events of this kind may be missing, and no others.
   */
  withErrors?(names: ReadonlySet<TraceEventName>): Iterable<Traced | Error>;
  /**
   * The available events, without throwing: for each node those up to where its trace is damaged or
   * ends too soon. Absent where nothing can be missing.
   */
  readonly remains?: Trace;
}

/** A trace with missing events. The events already read are correct; what follows is unknown. */
export class TornTrace extends Error {
  override readonly name = 'TornTrace';
  /** No event before this true time is missing. */
  readonly sinceNs: number;
  /**
   * The trace has no end mark, so events may or may not be missing. Missing ones might explain a
   * violation; all other results stand.
   */
  readonly isMaybeWhole: boolean;
  /** The kind of the only event that is damaged. */
  readonly kind: string | undefined;

  constructor(
    message: string,
    sinceNs = Number.NEGATIVE_INFINITY,
    isMaybeWhole = false,
    kind?: string,
  ) {
    super(message);
    this.sinceNs = sinceNs;
    this.isMaybeWhole = isMaybeWhole;
    this.kind = kind;
  }
}

/** A trace held in memory; `events` need not be sorted. */
export function traceOf(events: readonly Traced[]): Trace {
  const isSorted = events.every((each, i) => i === 0 || events[i - 1]!.timeNs <= each.timeNs);
  const sorted = isSorted ? [...events] : events.toSorted((a, b) => a.timeNs - b.timeNs);
  return {
    of<Name extends TraceEventName>(...names: readonly Name[]) {
      const wanted = new Set<string>(names);
      return sorted.filter((each) => wanted.has(each.event)) as Iterable<unknown> as Iterable<
        Traced<Name>
      >;
    },
  };
}
