/**
 * A member as stable proposer: a majority has promised its ballot for all slots to come, so each
 * further value takes one round of messages.
 *
 * First it completes the values that it found in the promises, then it proposes its clients'
 * commands. A value that some members have not accepted is proposed to them again at each
 * heartbeat. `chosen.mark` is the slot up to which all values are chosen and applied.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import { leadership, type Leadership } from '../leader-and-followers/leadership.ts';
import type { Proposal } from '../leader-and-followers/leader-and-followers.ts';
import type { PendingRead } from '../leader-and-followers/leader-term.ts';
import { logIndex, type LogIndex } from '../write-ahead-log/entry.ts';
import type { Ballot } from './ballot.ts';
import { slotsOpenMax, type PaxosMember } from './member.ts';
import type { Accepted, SlotValue } from './messages.ts';

/**
 * A command that has no slot yet. `proposal` is missing if the leader found the command in a
 * promise.
 */
interface Waiting<Command> {
  readonly command: Command;
  readonly proposal?: Proposal;
}

interface OpenSlot<Command> {
  readonly command: Command;
  readonly acceptedBy: Set<NodeId>;
  /** It was proposed before the last heartbeat. */
  isOld: boolean;
}

export class Leading<Command> {
  readonly kind = 'leader';
  readonly ballot: Ballot;
  readonly #member: PaxosMember<Command>;
  readonly #leadership: Leadership;
  /** Proposed, and not yet known to be chosen. */
  readonly #openSlots = new Map<LogIndex, OpenSlot<Command>>();
  /** Commands that wait for a slot, in order. */
  #waiting: Waiting<Command>[];
  /** The next free slot. */
  #nextSlot: LogIndex;
  /** Reads are deferred until this slot is applied. */
  readonly #readableFrom: LogIndex;
  /** All reads that are not confirmed yet. They are abandoned when the leadership ends. */
  readonly #reads = new Set<PendingRead>();
  #deferredReads: PendingRead[] = [];

  /** `found`: all values that a majority has accepted after the mark. */
  constructor(member: PaxosMember<Command>, ballot: Ballot, found: readonly Accepted<Command>[]) {
    const { env, others, quorum, proposer, chosen, noOp } = member;
    this.ballot = ballot;
    this.#member = member;
    this.#leadership = leadership(env, {
      followers: others,
      quorumSize: quorum.size,
      sendHeartbeats: (round, isRegular) => {
        for (const to of others)
          member.send(to, { kind: 'heartbeat', ballot, chosen: chosen.mark, round, isRegular });
      },
    });
    const finishing = proposer.valuesToFinish(found, chosen.mark, noOp);
    this.#readableFrom = proposer.readableFrom(finishing, chosen.mark);
    this.#waiting = finishing.map(({ command }) => ({ command }));
    this.#nextSlot = logIndex(chosen.mark + 1);
  }

  /** Called once, when the member has become the leader. */
  begin(): void {
    this.#leadership.beginRound();
    this.#fillSlots();
  }

  /** Called at the fixed interval. */
  heartbeat(): void {
    this.#leadership.beginRound();
    for (const to of [this.#member.env.node, ...this.#member.others]) {
      const missing = [...this.#openSlots].filter(
        ([, each]) => each.isOld && !each.acceptedBy.has(to),
      );
      this.#propose(
        to,
        missing.map(([slot, { command }]) => ({ slot, command })),
      );
    }
    for (const each of this.#openSlots.values()) each.isOld = true;
  }

  isFollowed(): boolean {
    return this.#leadership.isFollowed(this.#member.election.timeoutMsMax);
  }

  receiveHeartbeatReply(from: NodeId, round: number): void {
    this.#leadership.receive(from, round);
  }

  propose(command: Command, proposal: Proposal): void {
    if (this.#waiting.length >= this.#member.queuedRequestsMax)
      return proposal.refused('queue-full');
    this.#waiting.push({ command, proposal });
    this.#fillSlots();
  }

  /** Receives a member's acknowledgement: it has these slots' values of this ballot on disk. */
  receiveAccepted(from: NodeId, slots: readonly LogIndex[]): void {
    const { chosen, quorum, proposer } = this.#member;
    for (const slot of slots) this.#openSlots.get(slot)?.acceptedBy.add(from);
    // Apply slots in order, for as long as the next one is chosen.
    for (;;) {
      const slot = logIndex(chosen.mark + 1);
      const next = this.#openSlots.get(slot);
      if (next === undefined || !proposer.isChosen(quorum, next.acceptedBy)) break;
      this.#openSlots.delete(slot);
      chosen.learn({ slot, ballot: this.ballot, command: next.command });
    }
    this.#fillSlots();
    if (chosen.mark < this.#readableFrom) return;
    const ready = this.#deferredReads;
    this.#deferredReads = [];
    for (const read of ready) this.#confirm(read);
  }

  read(read: PendingRead): void {
    this.#reads.add(read);
    if (this.#member.chosen.mark < this.#readableFrom) this.#deferredReads.push(read);
    else this.#confirm(read);
  }

  /**
   * Ends the leadership: refuses the commands that have no slot, and abandons the reads. Commands
   * that have a slot get no reply, because they may still be chosen.
   */
  end(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const { proposal } of waiting) proposal?.refused('not-leader');
    const reads = [...this.#reads];
    this.#reads.clear();
    for (const read of reads) read.abandoned();
  }

  #confirm(read: PendingRead): void {
    this.#leadership.confirm(() => {
      if (this.#reads.delete(read)) read.confirmed();
    });
  }

  /** Gives waiting commands their slots, up to `slotsOpenMax` past the mark, and proposes them. */
  #fillSlots(): void {
    const room = this.#member.chosen.mark + slotsOpenMax - this.#nextSlot + 1;
    const values = this.#waiting.splice(0, Math.max(0, room)).map(({ command, proposal }) => {
      const slot = this.#nextSlot;
      this.#nextSlot = logIndex(slot + 1);
      this.#openSlots.set(slot, { command, acceptedBy: new Set(), isOld: false });
      proposal?.appended(slot);
      return { slot, command };
    });
    for (const to of [...this.#member.others, this.#member.env.node]) this.#propose(to, values);
  }

  #propose(to: NodeId, values: readonly SlotValue<Command>[]): void {
    if (values.length === 0) return;
    const { chosen } = this.#member;
    this.#member.send(to, { kind: 'propose', ballot: this.ballot, values, chosen: chosen.mark });
  }
}
