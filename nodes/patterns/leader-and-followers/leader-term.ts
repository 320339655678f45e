/**
 * A member as leader, from its election until it steps down.
 *
 * The term begins with an entry of its own. Until that entry is committed, the leader does not know
 * which entries of older generations are committed:
 *   A commits entry 5 and replies to its client, then dies before others learn of the commit;
 *   B has entry 5 and is elected. Its high-water mark is still 4, so a read from its state is
 *     stale.
 * So reads wait for the first entry. Then each read waits until a quorum confirms the leadership,
 * and is served from the state as it is at that moment.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import { noGeneration, type Generation } from '../generation-clock/generation.ts';
import type { SnapshotReceived } from '../low-water-mark/messages.ts';
import { snapshotSender, type SnapshotSender } from '../low-water-mark/sending.ts';
import type { LogIndex } from '../write-ahead-log/entry.ts';
import type { Leadership } from './leadership.ts';
import type { Member } from './member.ts';
import { replication, type AppendReply, type Replication } from './replication.ts';

export interface PendingRead {
  /** The state may be read now. */
  readonly confirmed: () => void;
  /** The leader stepped down before it could confirm the read. */
  readonly abandoned: () => void;
}

export class LeaderTerm<Command> {
  readonly kind = 'leader';
  readonly generation: Generation;
  readonly #member: Member<Command>;
  /** Sends heartbeats, and confirms with their replies that a quorum still follows. */
  readonly #leadership: Leadership;
  readonly #replication: Replication;
  readonly #snapshots: SnapshotSender;
  /** The term's own first entry. */
  readonly #first: LogIndex;
  /** All reads that are not confirmed yet. They are abandoned when the term ends. */
  readonly #reads = new Set<PendingRead>();
  /** The reads among them that wait until the first entry is committed. */
  #readsBeforeFirst: PendingRead[] = [];

  /** Appends the first entry, so it must run in the update queue. */
  constructor(member: Member<Command>) {
    const { env, log, others, quorum, generations, committed, limits } = member;
    const generation = generations.current;
    this.generation = generation;
    this.#member = member;
    this.#replication = replication({
      log,
      followers: others,
      pipelineTo: (follower) => member.pipelineTo(follower),
      batch: limits.batch,
      send: (to, number, before, entries) =>
        // An unknown generation means that the preceding entry was discarded, so the follower needs
        // a snapshot. It is also unknown before entry 1, which is why `log.first` is checked.
        log.first > 1 && before.generation === noGeneration
          ? this.#snapshots.send(to, number)
          : member.send(
              to,
              { kind: 'append', generation, number, before, entries, mark: committed.mark },
              'stream',
            ),
    });
    this.#snapshots = snapshotSender(env, {
      snapshots: member.snapshots,
      replyMsMax: member.timing.election.timeoutMsMax,
      send: (to, chunk) => member.send(to, { ...chunk, generation }, 'stream'),
    });
    this.#leadership = member.leadership(env, {
      followers: others,
      quorumSize: quorum.size,
      sendHeartbeats: (round, isRegular) => {
        const { mark } = committed;
        for (const to of others)
          member.send(to, { kind: 'heartbeat', generation, round, isRegular, mark }, 'datagram');
      },
    });
    this.#first = log.append(generation, member.noOp).index;
    this.#leadership.beginRound();
  }

  /** Called at the fixed interval. */
  heartbeat(): void {
    this.#leadership.beginRound();
    this.#replication.replicate();
  }

  isFollowed(): boolean {
    return this.#leadership.isFollowed(this.#member.timing.election.timeoutMsMax);
  }

  /** Sends new entries to the followers; they need not be on this member's disk yet. */
  replicate(): void {
    this.#replication.replicate();
  }

  /** Moves the high-water mark to the last index that a quorum has on disk. */
  advance(): void {
    const { committed, generations } = this.#member;
    committed.advance(this.#replication.durable(), generations.current);
    if (committed.mark < this.#first || this.#readsBeforeFirst.length === 0) return;
    const ready = this.#readsBeforeFirst;
    this.#readsBeforeFirst = [];
    for (const read of ready) this.#confirm(read);
  }

  /** Receives a follower's reply to an append, or to the snapshot that replaced one. */
  receiveAppendReply(follower: NodeId, reply: AppendReply): void {
    this.#snapshots.receiveAppendReply(follower, reply.number);
    this.#replication.receive(follower, reply);
    this.advance();
  }

  receiveSnapshotReply(follower: NodeId, message: SnapshotReceived): void {
    this.#snapshots.receive(follower, message);
  }

  /** Called when appends to this follower may have been lost. */
  lost(follower: NodeId): void {
    this.#replication.lost(follower);
  }

  receiveHeartbeatReply(follower: NodeId, round: number): void {
    this.#leadership.receive(follower, round);
  }

  read(read: PendingRead): void {
    this.#reads.add(read);
    if (this.#member.committed.mark < this.#first) this.#readsBeforeFirst.push(read);
    else this.#confirm(read);
  }

  end(): void {
    this.#replication.end();
    const reads = [...this.#reads];
    this.#reads.clear();
    for (const read of reads) read.abandoned();
  }

  #confirm(read: PendingRead): void {
    this.#leadership.confirm(() => {
      if (this.#reads.delete(read)) read.confirmed();
    });
  }
}
