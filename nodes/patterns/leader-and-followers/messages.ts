/** The messages between the members of a replicated log. Each carries its sender's generation. */
import type { Generation } from '../generation-clock/generation.ts';
import type { SnapshotChunk, SnapshotReceived } from '../low-water-mark/messages.ts';
import type { LogEntry, LogIndex, LogPosition } from '../write-ahead-log/entry.ts';

/** From the leader: entries that follow the entry at `before`. */
export interface Append<Command> {
  readonly kind: 'append';
  readonly generation: Generation;
  /** Numbers the leader's appends to this follower; the reply has the same number. */
  readonly number: number;
  readonly before: LogPosition;
  readonly entries: readonly LogEntry<Command>[];
  readonly mark: LogIndex;
}

/** The follower's log matches the leader's up to `matched`, and that part is on disk. */
export interface Appended {
  readonly kind: 'appended';
  readonly generation: Generation;
  readonly number: number;
  readonly matched: LogIndex;
}

/** The follower's log has no entry at `before`, or another one. */
export interface Mismatched {
  readonly kind: 'mismatched';
  readonly generation: Generation;
  readonly number: number;
  readonly hint: MismatchHint;
}

/** Lets the leader skip a whole generation at once (Raft §5.3). */
export interface MismatchHint {
  /** The follower's entry at `before`, or its last entry if its log is shorter. */
  readonly at: LogPosition;
  /** The first entry that the follower has of the same generation. */
  readonly firstOfGeneration: LogIndex;
}

export interface Heartbeat {
  readonly kind: 'heartbeat';
  readonly generation: Generation;
  readonly mark: LogIndex;
  /** A reply confirms the leadership for this round. */
  readonly round: number;
  /**
   * True if sent at the fixed interval, so that its timing can be used; false if sent for a waiting
   * read.
   */
  readonly isRegular: boolean;
}

export interface HeartbeatReply {
  readonly kind: 'heartbeat-answer';
  readonly generation: Generation;
  readonly round: number;
}

/**
 * Asks for a vote in the sender's generation, or whether it would get one in the next (pre-vote).
 */
export interface VoteRequest {
  readonly kind: 'vote-request' | 'pre-vote-request';
  readonly generation: Generation;
  /** The last entry of the candidate's log. */
  readonly last: LogPosition;
}

export interface VoteReply {
  readonly kind: 'vote-answer' | 'pre-vote-answer';
  readonly generation: Generation;
  readonly granted: boolean;
}

/**
 * The reply to any message of an older generation. Its sender enters the generation of this one.
 */
export interface Outdated {
  readonly kind: 'outdated';
  readonly generation: Generation;
}

export type InGeneration<Message> = Message & { readonly generation: Generation };

export type LogMessage<Command> =
  | Append<Command>
  | Appended
  | Mismatched
  | InGeneration<SnapshotChunk>
  | InGeneration<SnapshotReceived>
  | Heartbeat
  | HeartbeatReply
  | VoteRequest
  | VoteReply
  | Outdated;
