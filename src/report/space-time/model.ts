/**
 * The space-time diagram of a finding, as data: the messages around it, and the trace events of
 * nodes.
 *
 * After Lamport, “Time, Clocks, and the Ordering of Events in a Distributed System” (1978): a line
 * for each node, an arrow for each message. Only a runtime that simulates the network knows its
 * messages; findings of other runtimes have no diagram.
 */
import type { Mark, TimeRange } from '../time-model.ts';

export interface SpaceTime {
  /** The drawn range: the evidence with a margin, as far as messages are recorded. */
  readonly range: TimeRange;
  /** `clients` first, then the nodes. */
  readonly lifelines: readonly string[];
  /** Routine kinds last, the others by frequency. */
  readonly kinds: readonly MessageKind[];
  /** Messages in flight within the range, up to the limits, in the order of sending. */
  readonly messages: readonly DrawnMessage[];
  /** Trace events within the range, in order, including the finding's evidence. */
  readonly events: readonly DrawnEvent[];
  readonly outages: readonly DrawnOutage[];
  /** The faults that are active within the range, as indexes in the report's faults. */
  readonly faults: readonly number[];
  /** The number of messages and events within the range that are too far from the evidence. */
  readonly leftOut: number;
}

export interface MessageKind {
  readonly name: string;
  readonly count: number;
  /** Sent regularly, such as heartbeats: initially hidden. */
  readonly routine: boolean;
}

export interface DrawnMessage {
  readonly sentUs: number;
  /** Null if it never arrived. */
  readonly arrivedUs: number | null;
  /** Indexes in `lifelines`. */
  readonly from: number;
  readonly to: number;
  /** Index in `kinds`. */
  readonly kind: number;
  readonly text: string;
}

export interface DrawnEvent extends Mark {
  /** Index in `lifelines`. */
  readonly lifeline: number;
  /** Whether it is evidence of the finding. */
  readonly evidence: boolean;
}

/** A period in which a node was known to be down. */
export interface DrawnOutage extends TimeRange {
  readonly node: string;
  readonly how: 'dead' | 'paused';
}
