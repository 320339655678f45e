/** The interfaces of a member as candidate, voter and follower. */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { SnapshotChunk, SnapshotReceived } from '../low-water-mark/messages.ts';
import type {
  VoteReply,
  VoteRequest,
  Append,
  Appended,
  Heartbeat,
  InGeneration,
  Mismatched,
} from './messages.ts';

/** The role of a member that wants to lead. */
export interface Candidacy {
  readonly kind: 'candidate';
  readonly stage: 'pre-vote' | 'vote';
  /** The members that voted for it, or would. */
  readonly votes: Set<NodeId>;
}

/** What elections need from the member's current role. */
export interface ElectionCallbacks {
  /** Whether there is a leader: this member, or one whose messages arrived recently. */
  hasLeader(): boolean;
  becomeCandidate(candidacy: Candidacy): void;
  becomeLeader(): void;
  /** The member voted for another one, which now gets time to win. */
  voted(): void;
}

export interface Elections {
  /** Tries to become leader, because no leader's messages arrive. */
  stand(): Promise<void>;
  /** Counts a reply, unless it belongs to an earlier stage. */
  receiveVoteReply(candidacy: Candidacy, from: NodeId, reply: VoteReply): Promise<void>;
  /** Votes for the candidate or refuses, and replies when the vote is on disk. */
  receiveVoteRequest(candidate: NodeId, request: VoteRequest): Promise<void>;
  /** Replies whether it would vote for the candidate; changes nothing. */
  receivePreVoteRequest(candidate: NodeId, request: VoteRequest): void;
}

export interface Following<Command> {
  /**
   * Appends the entries to the log, and returns the reply to send to the leader once the log is on
   * disk. Runs in the update queue.
   */
  receiveAppend(message: Append<Command>): Promise<Appended | Mismatched>;
  /** Called when everything that was appended is on disk. */
  synced(): void;
  /** Receives a part of the leader's snapshot. Runs in the update queue. */
  receiveSnapshotChunk(chunk: SnapshotChunk): Promise<Appended | InGeneration<SnapshotReceived>>;
  receiveHeartbeat(message: Heartbeat): void;
  /** Called when a new generation begins: its leader's log has not been compared yet. */
  forgetLeader(): void;
}
