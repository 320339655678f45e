/**
 * Leader and Followers: one member decides the order of changes, the others copy its log, and a
 * leader whose heartbeats stop is replaced.
 *
 * Everything that changes the generation, the vote, the role or the log runs in the update queue,
 * one change at a time. Heartbeats, their replies and acknowledgements of the current generation
 * change none of these and are handled immediately. If heartbeats waited in the queue, a leader
 * with a slow disk would look dead to its followers, and each election would make its queue longer.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { SessionErrorCode } from '../../../src/core/model/error-registry.ts';
import type { Generation } from '../generation-clock/generation.ts';
import type { Age } from '../generation-clock/generation-clock.ts';
import { sendHeartbeats } from '../heartbeat/heartbeat.ts';
import { failureDetector, type FailureDetector } from '../heartbeat/failure-detector.ts';
import type { Update, UpdateQueue } from '../singular-update-queue/singular-update-queue.ts';
import type { LogIndex } from '../write-ahead-log/entry.ts';
import type { Member } from './member.ts';
import type { Heartbeat, LogMessage } from './messages.ts';
import type { AppendReply } from './replication.ts';
import { LeaderTerm, type PendingRead } from './leader-term.ts';
import type { Candidacy, Elections, Following } from './role-interfaces.ts';
import { sendDatagram } from './send.ts';

/** Slots in the update queue that are reserved for the protocol: far more than it ever needs. */
const protocolRoom = 256;

export interface ReplicaEvents {
  /** This member now follows another leader, or none. */
  leaderChanged(leader: NodeId | undefined): void;
  /** The disk failed, or the program has a bug: the node must exit. */
  failed(error: unknown): void;
}

export interface Proposal {
  /** The command is in this leader's log at `index`. It may be committed later, or never. */
  readonly appended: (index: LogIndex) => void;
  /** The command is in no log, and this proposal will never add it to one. */
  readonly refused: (code: SessionErrorCode) => void;
}

interface Follower {
  readonly kind: 'follower';
  readonly leader: NodeId | undefined;
}

type Role<Command> = Follower | Candidacy | LeaderTerm<Command>;

/**
 * One member of a Raft-style replicated log. It holds the member's role and routes its messages. A
 * generation is what Raft calls a term.
 */
export class Replica<Command> {
  readonly #member: Member<Command>;
  readonly #events: ReplicaEvents;
  readonly #queue: UpdateQueue;
  /** Starts an election when the leader has been silent for too long. */
  readonly #detector: FailureDetector;
  readonly #following: Following<Command>;
  readonly #elections: Elections;
  #role: Role<Command> = { kind: 'follower', leader: undefined };
  /** Replies that wait until the entries of their appends are on disk. */
  #unsent: { readonly to: NodeId; readonly reply: AppendReply }[] = [];

  constructor(member: Member<Command>, events: ReplicaEvents) {
    const { env, timing, limits } = member;
    this.#member = member;
    this.#events = events;
    this.#following = member.following(member);
    this.#elections = member.elections(member, {
      hasLeader: () => this.#hasLeader(),
      becomeCandidate: (candidacy) => this.#becomeCandidate(candidacy),
      becomeLeader: () => this.#becomeLeader(),
      voted: () => this.#detector.receive(),
    });
    this.#queue = member.updateQueue({
      requestsMax: limits.queuedRequestsMax,
      protocolRoom,
      commit: () => this.#commit(),
      failed: (error) => events.failed(error),
    });
    this.#detector = failureDetector(env, member.suspicion, () => this.#suspectLeader());
    sendHeartbeats(env, timing.heartbeatMs, () => this.#heartbeat());
  }

  get role(): 'leader' | 'follower' | 'candidate' {
    return this.#role.kind;
  }

  /** The leader that this member follows, or itself. */
  get leader(): NodeId | undefined {
    switch (this.#role.kind) {
      case 'leader':
        return this.#member.env.node;
      case 'follower':
        return this.#role.leader;
      case 'candidate':
        return undefined;
    }
  }

  receive(from: NodeId, message: LogMessage<Command>): void {
    const age = this.#member.generations.ageOf(message.generation);
    if (age() === 'current' && this.#receiveNow(from, message)) return;
    // Compared again when the update runs: by then this member may be in a newer generation.
    this.#enqueue(() => this.#receiveInQueue(from, message, age()));
  }

  /** Appends a command to the log, if this member leads. */
  propose(command: Command, { appended, refused }: Proposal): void {
    const { log, generations, limits } = this.#member;
    const isQueued = this.#queue.submit(() => {
      if (this.#role.kind !== 'leader') return refused('not-leader');
      if (log.last.index - log.first + 1 >= limits.entriesMax) return refused('log-full');
      appended(log.append(generations.current, command).index);
    }, 'request');
    if (!isQueued) refused('queue-full');
  }

  /** Calls back when the state may be read, if this member leads. */
  read(read: PendingRead): void {
    if (this.#role.kind === 'leader') this.#role.read(read);
    else read.abandoned();
  }

  /** Called when messages streamed to this member may have been lost. */
  streamLost(to: NodeId): void {
    if (this.#role.kind === 'leader') this.#role.lost(to);
  }

  #enqueue(update: Update): void {
    // A full queue refuses the update. That is equivalent to a lost message: the sender retries.
    this.#queue.submit(update, 'protocol');
  }

  /**
   * Called after each batch of updates. The leader sends new entries to its followers while they
   * are written to disk here; a follower replies to all appends of the batch after one sync.
   */
  async #commit(): Promise<void> {
    if (this.#role.kind === 'leader') this.#role.replicate();
    await this.#member.log.sync();
    if (this.#role.kind === 'leader') this.#role.advance();
    this.#following.synced();
    for (const { to, reply } of this.#unsent) this.#member.send(to, reply, 'stream');
    this.#unsent = [];
  }

  /** Handles a message of the current generation at once. False if it must wait in the queue. */
  #receiveNow(from: NodeId, message: LogMessage<Command>): boolean {
    const role = this.#role;
    switch (message.kind) {
      case 'heartbeat':
        if (role.kind !== 'follower' || role.leader !== from) return false;
        this.#receiveHeartbeat(from, message);
        return true;
      case 'heartbeat-answer':
        if (role.kind === 'leader') role.receiveHeartbeatReply(from, message.round);
        return true;
      case 'appended':
      case 'mismatched':
        if (role.kind === 'leader') role.receiveAppendReply(from, message);
        return true;
      case 'snapshot-received':
        if (role.kind === 'leader') role.receiveSnapshotReply(from, message);
        return true;
      case 'pre-vote-request':
        this.#elections.receivePreVoteRequest(from, message);
        return true;
      case 'append':
      case 'snapshot-chunk':
      case 'vote-request':
      case 'vote-answer':
      case 'pre-vote-answer':
      case 'outdated':
        return false;
    }
  }

  async #receiveInQueue(from: NodeId, message: LogMessage<Command>, age: Age): Promise<void> {
    if (age === 'older') return sendDatagram(this.#member, from, { kind: 'outdated' });
    if (age === 'newer') await this.#enter(message.generation, from);
    switch (message.kind) {
      case 'append':
        this.#follow(from);
        this.#unsent.push({ to: from, reply: await this.#following.receiveAppend(message) });
        return;
      case 'snapshot-chunk':
        this.#follow(from);
        this.#member.send(from, await this.#following.receiveSnapshotChunk(message), 'stream');
        return;
      case 'heartbeat':
        this.#follow(from);
        this.#receiveHeartbeat(from, message);
        return;
      case 'vote-request':
        return this.#elections.receiveVoteRequest(from, message);
      case 'pre-vote-request':
        return this.#elections.receivePreVoteRequest(from, message);
      case 'vote-answer':
      case 'pre-vote-answer':
        if (this.#role.kind === 'candidate')
          await this.#elections.receiveVoteReply(this.#role, from, message);
        return;
      case 'heartbeat-answer':
      case 'appended':
      case 'mismatched':
      case 'snapshot-received':
      case 'outdated':
        return;
    }
  }

  #receiveHeartbeat(from: NodeId, message: Heartbeat): void {
    if (message.isRegular) this.#detector.heartbeat();
    else this.#detector.receive();
    this.#following.receiveHeartbeat(message);
    sendDatagram(this.#member, from, { kind: 'heartbeat-answer', round: message.round });
  }

  #suspectLeader(): void {
    if (this.#role.kind === 'leader') return;
    this.#enqueue(() => (this.#role.kind === 'leader' ? undefined : this.#elections.stand()));
  }

  /** Whether this member leads a quorum, or has had a recent message from its leader. */
  #hasLeader(): boolean {
    if (this.#role.kind === 'leader') return this.#role.isFollowed();
    const { timeoutMsMin } = this.#member.timing.election;
    return this.leader !== undefined && this.#detector.silenceMs() < timeoutMsMin;
  }

  /** Enters a newer generation, as a follower that knows no leader yet. */
  async #enter(generation: Generation, seenFrom: NodeId): Promise<void> {
    await this.#member.generations.enter(generation);
    this.#following.forgetLeader();
    this.#unsent = [];
    this.#stepDown(`${seenFrom} is in generation ${generation}`);
  }

  #follow(leader: NodeId): void {
    this.#detector.receive();
    if (this.#role.kind === 'leader') this.#stepDown(`${leader} leads`);
    if (this.leader === leader) return;
    const generation = this.#member.generations.current;
    this.#member.env.trace('leader-followed', { generation, leader });
    this.#changeRole({ kind: 'follower', leader });
  }

  #becomeCandidate(candidacy: Candidacy): void {
    if (candidacy.stage === 'vote') this.#following.forgetLeader();
    this.#changeRole(candidacy);
  }

  #becomeLeader(): void {
    const { env, generations } = this.#member;
    env.trace('leader-elected', { generation: generations.current });
    this.#changeRole(new LeaderTerm(this.#member));
  }

  #heartbeat(): void {
    if (this.#role.kind !== 'leader') return;
    if (this.#role.isFollowed()) this.#role.heartbeat();
    else this.#enqueue(() => this.#stepDownUnlessFollowed());
  }

  #stepDownUnlessFollowed(): void {
    if (this.#role.kind !== 'leader' || this.#role.isFollowed()) return;
    this.#stepDown('no quorum has answered for an election timeout');
  }

  #stepDown(reason: string): void {
    if (this.#role.kind === 'leader') {
      const { generation } = this.#role;
      this.#member.env.trace('leader-stepped-down', { generation, reason });
    }
    this.#changeRole({ kind: 'follower', leader: undefined });
  }

  #changeRole(role: Role<Command>): void {
    const before = this.#role;
    const leaderBefore = this.leader;
    this.#role = role;
    if (before.kind === 'leader') before.end();
    if (this.leader !== leaderBefore) this.#events.leaderChanged(this.leader);
  }
}
