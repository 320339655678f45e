/** The messages between the members of a Paxos log. Any of them may be lost or delayed. */
import type { SnapshotChunk, SnapshotReceived } from '../low-water-mark/messages.ts';
import type { LogIndex } from '../write-ahead-log/entry.ts';
import type { Ballot } from './ballot.ts';

/** A command for one slot of the log. */
export interface SlotValue<Command> {
  readonly slot: LogIndex;
  readonly command: Command;
}

/** A value with the ballot in which it was accepted. */
export interface Accepted<Command> extends SlotValue<Command> {
  readonly ballot: Ballot;
}

/**
 * Requests a promise that covers all slots: to accept nothing of a lower ballot. A trial asks
 * whether the promise would be given, and changes nothing.
 */
export interface Prepare {
  readonly kind: 'prepare' | 'trial';
  readonly ballot: Ballot;
  /** The sender knows all chosen values up to this slot. */
  readonly after: LogIndex;
}

/** The promise, or the reply to a trial that it would be given. */
export interface Promised<Command> {
  readonly kind: 'promised' | 'willing';
  readonly ballot: Ballot;
  /** All values that this member has accepted after the requested slot; none for a trial. */
  readonly accepted: readonly Accepted<Command>[];
}

/** This member refuses to take part in the ballot. */
export interface Refused {
  readonly kind: 'refused';
  /** The highest ballot that it has promised. */
  readonly promised: Ballot;
  readonly chosen: LogIndex;
}

/** Asks to accept these values. */
export interface Propose<Command> {
  readonly kind: 'propose';
  readonly ballot: Ballot;
  readonly values: readonly SlotValue<Command>[];
  /** Every slot up to this one has a chosen value. */
  readonly chosen: LogIndex;
}

/** The values of this ballot in these slots are accepted, on disk. */
export interface AcceptedSlots {
  readonly kind: 'accepted';
  readonly ballot: Ballot;
  readonly slots: readonly LogIndex[];
}

export interface LeaderHeartbeat {
  readonly kind: 'heartbeat';
  readonly ballot: Ballot;
  readonly chosen: LogIndex;
  readonly round: number;
  /** True if sent at the fixed interval; false if sent for a waiting read. */
  readonly isRegular: boolean;
}

/** The sender had not promised a higher ballot when it sent this. */
export interface LeaderHeartbeatReply {
  readonly kind: 'heartbeat-answer';
  readonly ballot: Ballot;
  readonly round: number;
}

/** Requests the chosen values after this slot. */
export interface Learn {
  readonly kind: 'learn';
  readonly after: LogIndex;
  /** The snapshot that the other member was sending is complete. */
  readonly hasSnapshot: boolean;
}

/** Chosen values, in the order of their slots. */
export interface Learned<Command> {
  readonly kind: 'learned';
  readonly values: readonly Accepted<Command>[];
}

export type PaxosMessage<Command> =
  | Prepare
  | Promised<Command>
  | Refused
  | Propose<Command>
  | AcceptedSlots
  | LeaderHeartbeat
  | LeaderHeartbeatReply
  | Learn
  | Learned<Command>
  | SnapshotChunk
  | SnapshotReceived;
