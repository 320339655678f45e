/**
 * Paxos: members agree on one value for each slot of a log, although any of them may crash, restart
 * or be cut off. A value is chosen once a majority has accepted it, and never changes.
 *
 * Each member is proposer, acceptor and learner:
 *   - a proposer takes a new ballot and asks all for a promise to accept nothing lower;
 *   - the promises contain earlier accepted values, which it proposes again (see `proposer.ts`);
 *   - a value that a majority has accepted is chosen, and values are applied in slot order.
 * One promise covers all later slots, so a proposer without competition needs one round of messages
 * for a value. It is the leader, and it sends heartbeats. A member that misses them first asks
 * whether a majority would promise (a trial), so that a member that was cut off cannot disrupt the
 * others.
 * Source: Lamport, Paxos Made Simple (2001).
 *
 * The journal is a member's log on disk. Everything that writes to it runs in the update queue, one
 * change at a time, and replies wait for its sync. `chosen.mark` is the last applied slot.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import { sendHeartbeats } from '../heartbeat/heartbeat.ts';
import {
  failureDetector,
  fixedTimeout,
  type FailureDetector,
} from '../heartbeat/failure-detector.ts';
import type { Proposal } from '../leader-and-followers/leader-and-followers.ts';
import type { PendingRead } from '../leader-and-followers/leader-term.ts';
import type { SnapshotChunk } from '../low-water-mark/messages.ts';
import {
  updateQueue,
  type Update,
  type UpdateQueue,
} from '../singular-update-queue/singular-update-queue.ts';
import { ballot, noBallot, type Ballot } from './ballot.ts';
import { Leading } from './leading.ts';
import { slotsOpenMax, type PaxosMember } from './member.ts';
import type {
  Accepted,
  LeaderHeartbeat,
  Learned,
  PaxosMessage,
  Prepare,
  Promised,
  Propose,
  Refused,
} from './messages.ts';

/** The capacity of the update queue: far more messages than the members ever have in flight. */
const updatesMax = 4096;

export interface PaxosEvents {
  /** This member now follows another leader, or none. */
  leaderChanged(): void;
  /** The disk failed, or the program has a bug: the node must exit. */
  failed(error: unknown): void;
}

interface Following {
  readonly kind: 'follower';
  readonly leader: NodeId | undefined;
}

interface Candidate<Command> {
  readonly kind: 'candidate';
  readonly stage: 'trial' | 'prepare';
  readonly ballot: Ballot;
  /** The accepted values of each member that promised, or would promise. */
  readonly promises: Map<NodeId, readonly Accepted<Command>[]>;
}

type Role<Command> = Following | Candidate<Command> | Leading<Command>;

export class PaxosLog<Command> {
  readonly #member: PaxosMember<Command>;
  readonly #self: NodeId;
  readonly #events: PaxosEvents;
  readonly #queue: UpdateQueue;
  readonly #detector: FailureDetector;
  #role: Role<Command> = { kind: 'follower', leader: undefined };
  /** The highest ballot that any member mentioned. */
  #seen: Ballot = noBallot;
  /** Messages to send once the journal is synced. */
  #afterSync: (() => void)[] = [];

  constructor(member: PaxosMember<Command>, events: PaxosEvents) {
    const { env, election, heartbeatMs } = member;
    this.#self = env.node;
    this.#member = {
      ...member,
      // A member is an acceptor of its own proposals, like any other.
      send: (to, message) =>
        to === env.node ? this.receive(to, message) : member.send(to, message),
    };
    this.#events = events;
    this.#queue = updateQueue({
      requestsMax: updatesMax,
      protocolRoom: 0,
      commit: () => this.#commit(),
      failed: (error) => events.failed(error),
    });
    const suspicion = fixedTimeout(env.random.fork('suspicion'), election);
    this.#detector = failureDetector(env, suspicion, () =>
      this.#enqueue(() => this.#startElection()),
    );
    sendHeartbeats(env, heartbeatMs, () => this.#heartbeat());
  }

  get role(): 'leader' | 'follower' | 'candidate' {
    return this.#role.kind;
  }

  /** The leader that this member follows, or itself. */
  get leader(): NodeId | undefined {
    if (this.#role.kind === 'leader') return this.#self;
    return this.#role.kind === 'follower' ? this.#role.leader : undefined;
  }

  /** The leader's ballot, as far as this member knows. */
  get ballot(): Ballot {
    return this.#role.kind === 'leader' ? this.#role.ballot : this.#member.acceptor.promised;
  }

  /** Proposes the command for the next free slot, if this member leads. */
  propose(command: Command, proposal: Proposal): void {
    if (this.#role.kind === 'leader') this.#role.propose(command, proposal);
    else proposal.refused('not-leader');
  }

  /** Calls back when the state may be read, if this member leads. */
  read(read: PendingRead): void {
    if (this.#role.kind === 'leader') this.#role.read(read);
    else read.abandoned();
  }

  receive(from: NodeId, message: PaxosMessage<Command>): void {
    if (!this.#receiveNow(from, message)) this.#enqueue(() => this.#receiveInQueue(from, message));
  }

  #enqueue(update: Update): void {
    // A full queue refuses the update. That is equivalent to a lost message.
    this.#queue.submit(update, 'protocol');
  }

  async #commit(): Promise<void> {
    const sends = this.#afterSync;
    this.#afterSync = [];
    await this.#member.journal.sync();
    for (const send of sends) send();
  }

  /** Handles a message at once. False if it may change what is on disk, and so must be queued. */
  #receiveNow(from: NodeId, message: PaxosMessage<Command>): boolean {
    const role = this.#role;
    switch (message.kind) {
      case 'heartbeat':
        // Must not wait behind other work: a leader with a slow disk is not dead.
        if (this.leader !== from || message.ballot !== this.#member.acceptor.promised) return false;
        this.#receiveHeartbeat(from, message);
        return true;
      case 'heartbeat-answer':
        if (role.kind === 'leader' && role.ballot === message.ballot)
          role.receiveHeartbeatReply(from, message.round);
        return true;
      case 'accepted':
        if (role.kind === 'leader' && role.ballot === message.ballot)
          role.receiveAccepted(from, message.slots);
        return true;
      case 'learn':
        this.#member.catchingUp.receiveLearn(from, message);
        return true;
      case 'snapshot-received':
        this.#member.catchingUp.receiveSnapshotReply(from, message);
        return true;
      case 'propose':
      case 'trial':
      case 'prepare':
      case 'willing':
      case 'promised':
      case 'refused':
      case 'learned':
      case 'snapshot-chunk':
        return false;
    }
  }

  #receiveInQueue(from: NodeId, message: PaxosMessage<Command>): void | Promise<void> {
    switch (message.kind) {
      case 'heartbeat':
        if (this.#follow(from, message.ballot)) this.#receiveHeartbeat(from, message);
        return;
      case 'propose':
        if (this.#follow(from, message.ballot)) this.#receivePropose(from, message);
        return;
      case 'trial':
      case 'prepare':
        return this.#receivePrepare(from, message);
      case 'willing':
      case 'promised':
        return this.#receivePromise(from, message);
      case 'refused':
        return this.#receiveRefusal(from, message);
      case 'learned':
      case 'snapshot-chunk':
        return this.#receiveLearned(from, message);
      case 'heartbeat-answer':
      case 'accepted':
      case 'learn':
      case 'snapshot-received':
        return;
    }
  }

  // The acceptor.

  #receivePrepare(proposer: NodeId, { kind, ballot: requested, after }: Prepare): void {
    const { acceptor, chosen } = this.#member;
    // The proposer knows the chosen values up to `after`, and gets the later ones with the promise.
    // So it may lead only if those are all still kept here and fit into one message.
    const canLead = after >= Math.max(acceptor.forgotten, chosen.mark - slotsOpenMax);
    if (kind === 'trial') {
      if (!canLead || requested < acceptor.promised || this.#hasLeader())
        return this.#refuse(proposer);
      return this.#member.send(proposer, { kind: 'willing', ballot: requested, accepted: [] });
    }
    if (!canLead || !acceptor.promise(requested)) return this.#refuse(proposer);
    this.#detector.receive();
    if (proposer !== this.#self) this.#stepDown(`${proposer} has ballot ${requested}`);
    const accepted = acceptor.valuesAfter(after);
    this.#sendAfterSync(proposer, { kind: 'promised', ballot: requested, accepted });
  }

  #receivePropose(
    proposer: NodeId,
    { ballot: leaderBallot, values, chosen: upTo }: Propose<Command>,
  ): void {
    const { env, acceptor, chosen, nameOf } = this.#member;
    chosen.follow(leaderBallot, upTo);
    // A member that lags takes the other values once it has caught up.
    const inWindow = values.filter(({ slot }) => slot <= chosen.mark + slotsOpenMax);
    for (const value of inWindow) acceptor.accept({ ...value, ballot: leaderBallot });
    this.#afterSync.push(() => {
      for (const { slot, command } of inWindow)
        env.trace('value-accepted', { ballot: leaderBallot, slot, value: nameOf(command) });
    });
    this.#sendAfterSync(proposer, {
      kind: 'accepted',
      ballot: leaderBallot,
      slots: inWindow.map(({ slot }) => slot),
    });
  }

  #receiveHeartbeat(
    from: NodeId,
    { ballot: leaderBallot, chosen: upTo, round, isRegular }: LeaderHeartbeat,
  ) {
    const { chosen, catchingUp, send } = this.#member;
    this.#detector.receive();
    chosen.follow(leaderBallot, upTo);
    if (isRegular && chosen.mark < upTo) catchingUp.ask(from);
    send(from, { kind: 'heartbeat-answer', ballot: leaderBallot, round });
  }

  /**
   * A leader ignores chosen values from others, because it may be deposed without knowing it:
   *   n1 proposes "a" in ballot 4, only n3 accepts it, and "b" is chosen in ballot 5;
   *   n1 learns that "b" is chosen, and announces in ballot 4 to n3 that the slot is chosen;
   *   n3 applies the value that it accepted in this ballot, "a".
   * A leader knows the values chosen before its own ballot from the promises.
   */
  #receiveLearned(from: NodeId, message: Learned<Command> | SnapshotChunk): void | Promise<void> {
    const { catchingUp } = this.#member;
    if (this.#role.kind === 'leader') return;
    if (message.kind === 'snapshot-chunk') return catchingUp.receiveSnapshotChunk(from, message);
    catchingUp.receiveLearned(from, message);
  }

  /** Sends a message that becomes true with the next sync of the journal. */
  #sendAfterSync(to: NodeId, message: PaxosMessage<Command>): void {
    this.#afterSync.push(() => this.#member.send(to, message));
  }

  #refuse(proposer: NodeId): void {
    const { acceptor, chosen } = this.#member;
    this.#sendAfterSync(proposer, {
      kind: 'refused',
      promised: acceptor.promised,
      chosen: chosen.mark,
    });
  }

  // The proposer.

  /** Tries to become leader, because no leader's heartbeats arrive. */
  #startElection(): void {
    if (this.#role.kind === 'leader') return;
    const { acceptor, nextBallot, env } = this.#member;
    env.trace('leader-missed', { generation: acceptor.promised });
    this.#campaign('trial', nextBallot(ballot(Math.max(acceptor.promised, this.#seen))));
  }

  /** Starts a stage of the election: asks all members, once the journal is synced. */
  #campaign(stage: 'trial' | 'prepare', ownBallot: Ballot): void {
    const { others, chosen, send } = this.#member;
    this.#changeRole({ kind: 'candidate', stage, ballot: ownBallot, promises: new Map() });
    const message = { kind: stage, ballot: ownBallot, after: chosen.mark };
    this.#afterSync.push(() => {
      for (const to of [this.#self, ...others]) send(to, message);
    });
  }

  /**
   * Counts a reply to the current stage. A majority turns a trial into a prepare, and a prepare
   * into leadership.
   */
  #receivePromise(from: NodeId, { kind, ballot: ownBallot, accepted }: Promised<Command>): void {
    const role = this.#role;
    const { quorum, acceptor } = this.#member;
    if (role.kind !== 'candidate' || role.ballot !== ownBallot) return;
    if (role.stage !== (kind === 'willing' ? 'trial' : 'prepare')) return;
    role.promises.set(from, accepted);
    if (!quorum.isMet(role.promises.keys())) return;
    if (role.stage === 'prepare') this.#lead(ownBallot, [...role.promises.values()].flat());
    // The trial is won. The member promises its ballot to itself, on disk, before it sends it to
    // others, so that it never uses a ballot twice.
    else if (acceptor.promise(ownBallot)) this.#campaign('prepare', ownBallot);
  }

  #lead(ownBallot: Ballot, found: readonly Accepted<Command>[]): void {
    this.#member.env.trace('leader-elected', { generation: ownBallot });
    const leading = new Leading(this.#member, ownBallot, found);
    this.#changeRole(leading);
    leading.begin();
  }

  #receiveRefusal(from: NodeId, { promised, chosen: upTo }: Refused): void {
    const role = this.#role;
    const { chosen, catchingUp } = this.#member;
    this.#seen = ballot(Math.max(this.#seen, promised));
    if (chosen.mark < upTo) catchingUp.ask(from);
    if (role.kind !== 'follower' && role.ballot < promised)
      this.#stepDown(`${from} has promised ballot ${promised}`);
  }

  #heartbeat(): void {
    if (this.#role.kind !== 'leader') return;
    if (this.#role.isFollowed()) this.#role.heartbeat();
    else this.#stepDown('no quorum has answered for an election timeout');
  }

  // Tracking the leader.

  #hasLeader(): boolean {
    if (this.#role.kind === 'leader') return this.#role.isFollowed();
    return (
      this.leader !== undefined && this.#detector.silenceMs() < this.#member.election.timeoutMsMin
    );
  }

  /** False if this member has promised a higher ballot than the leader's. */
  #follow(leader: NodeId, leaderBallot: Ballot): boolean {
    if (!this.#member.acceptor.promise(leaderBallot)) {
      this.#refuse(leader);
      return false;
    }
    if (leader === this.#self) return true;
    this.#detector.receive();
    if (this.leader === leader) return true;
    this.#stepDown(`${leader} leads`);
    this.#member.env.trace('leader-followed', { generation: leaderBallot, leader });
    this.#changeRole({ kind: 'follower', leader });
    return true;
  }

  #stepDown(reason: string): void {
    if (this.#role.kind === 'leader')
      this.#member.env.trace('leader-stepped-down', { generation: this.#role.ballot, reason });
    this.#changeRole({ kind: 'follower', leader: undefined });
  }

  #changeRole(role: Role<Command>): void {
    const before = this.#role;
    const leaderBefore = this.leader;
    this.#role = role;
    if (before.kind === 'leader') before.end();
    if (this.leader !== leaderBefore) this.#events.leaderChanged();
  }
}
