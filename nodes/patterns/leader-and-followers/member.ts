/** A member of a replicated log: the parts that it consists of in every role. */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Env } from '../../sdk/env.ts';
import type { GenerationClock } from '../generation-clock/generation-clock.ts';
import type { SuspicionPolicy, TimeoutBounds } from '../heartbeat/failure-detector.ts';
import type { CommittedLog } from '../high-water-mark/committed-log.ts';
import type { Reconcile } from '../high-water-mark/conflicting-suffix.ts';
import type { SnapshotInstaller } from '../low-water-mark/installing.ts';
import type { Snapshots } from '../low-water-mark/snapshots.ts';
import type { Quorum } from '../quorum/quorum.ts';
import type { RequestPipeline } from '../request-pipeline/request-pipeline.ts';
import type { MakeUpdateQueue } from '../singular-update-queue/singular-update-queue.ts';
import type { SliceLimits, WriteAheadLog } from '../write-ahead-log/write-ahead-log.ts';
import type { MakeLeadership } from './leadership.ts';
import type { LogMessage } from './messages.ts';
import type { AppendReply } from './replication.ts';
import type { ElectionCallbacks, Elections, Following } from './role-interfaces.ts';
import type { Voting } from './voting.ts';

export interface Member<Command> {
  readonly env: Env;
  /** All members but this one. */
  readonly others: readonly NodeId[];
  readonly quorum: Quorum;
  readonly generations: GenerationClock;
  readonly log: WriteAheadLog<Command>;
  readonly committed: CommittedLog;
  /** For followers that need entries that this member has discarded. */
  readonly snapshots: Pick<Snapshots, 'newest'>;
  /** Installs a snapshot that the leader sends. */
  readonly installer: SnapshotInstaller;
  /** Runs everything that changes the generation, the vote, the role or the log. */
  readonly updateQueue: MakeUpdateQueue;
  /**
   * The next five are the rules of the protocol. They are fields, so that a planted bug (`--bug`)
   * can replace one.
   */
  readonly voting: Voting;
  readonly leadership: MakeLeadership;
  readonly elections: MakeElections;
  readonly following: MakeFollowing;
  readonly reconcile: Reconcile;
  /**
   * The first entry that a new leader appends, to commit the remaining entries of older
   * generations.
   */
  readonly noOp: Command;
  /** How long a silence must last before the leader is suspected. */
  readonly suspicion: SuspicionPolicy;
  readonly timing: ReplicaTiming;
  readonly limits: ReplicaLimits;
  /** For the appends of a new leader to this follower. */
  pipelineTo(follower: NodeId): RequestPipeline<AppendReply>;
  /**
   * A stream delivers everything in order; a datagram arrives immediately or is lost. False if not
   * sent.
   */
  send(to: NodeId, message: LogMessage<Command>, delivery: 'stream' | 'datagram'): boolean;
}

export interface ReplicaTiming {
  readonly heartbeatMs: number;
  readonly election: TimeoutBounds;
}

export interface ReplicaLimits {
  readonly batch: SliceLimits;
  /** Requests are refused while the log has this many entries that no snapshot covers. */
  readonly entriesMax: number;
  readonly queuedRequestsMax: number;
}

export type MakeElections = <Command>(
  member: Member<Command>,
  callbacks: ElectionCallbacks,
) => Elections;

export type FollowersParts<Command> = Pick<
  Member<Command>,
  'log' | 'committed' | 'generations' | 'reconcile' | 'installer'
>;

export type MakeFollowing = <Command>(member: FollowersParts<Command>) => Following<Command>;
