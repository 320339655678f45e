/**
 * The leader's side of sending snapshots: one chunk at a time to each follower, and the next one
 * after its reply. A snapshot is sent to its end, even if a newer one exists by then.
 *
 * A snapshot is sent instead of an append (a numbered message with log entries) when the leader has
 * discarded the entries. The follower acknowledges the last chunk as it would that append, which
 * ends the transfer.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Env, MonotonicTimeMs } from '../../sdk/env.ts';
import type { SnapshotChunk, SnapshotReceived } from './messages.ts';
import type { StateSnapshot, Snapshots } from './snapshots.ts';

/** In characters: a chunk fits into a frame however much of it is escaped. */
const chunkLength = 128 * 1024;

export interface SnapshotSender {
  /**
   * Starts to send the newest snapshot, or repeats a chunk that had no reply for too long.
   * False if the follower's channel is full. `number` is that of the append that it replaces.
   */
  send(to: NodeId, number: number): boolean;
  receive(from: NodeId, message: SnapshotReceived): void;
  /** The follower has replied to the append of this number. */
  receiveAppendReply(from: NodeId, number: number): void;
}

export interface SnapshotSenderOptions {
  readonly snapshots: Pick<Snapshots, 'newest'>;
  /** How long a chunk waits for its reply before it may be sent again. */
  readonly replyMsMax: number;
  readonly send: (to: NodeId, chunk: SnapshotChunk) => boolean;
}

interface Transfer {
  readonly snapshot: StateSnapshot;
  /** The number of the append that the snapshot replaces. */
  number: number;
  /** The offset in the snapshot's text of the chunk in flight. */
  from: number;
  sentAt: MonotonicTimeMs;
}

export function snapshotSender(
  env: Pick<Env, 'monotonicNow'>,
  { snapshots, replyMsMax, send }: SnapshotSenderOptions,
): SnapshotSender {
  const transfers = new Map<NodeId, Transfer>();
  const sendChunk = (to: NodeId, transfer: Transfer): boolean => {
    const { at, state } = transfer.snapshot;
    const { from, number } = transfer;
    const text = state.slice(from, from + chunkLength);
    transfer.sentAt = env.monotonicNow();
    const isLast = from + text.length === state.length;
    return send(to, { kind: 'snapshot-chunk', number, at, from, text, isLast });
  };
  return {
    send(to, number) {
      const current = transfers.get(to);
      if (current !== undefined) current.number = number;
      // The chunk in flight still has time for its reply.
      if (current !== undefined && env.monotonicNow() - current.sentAt < replyMsMax) return true;
      const snapshot = snapshots.newest;
      if (snapshot === undefined) return false;
      // If the follower has nothing of an older snapshot yet, the newest is sent instead.
      const isUnderWay = current !== undefined && current.from > 0;
      const transfer = isUnderWay
        ? current
        : { snapshot, number, from: 0, sentAt: env.monotonicNow() };
      transfers.set(to, transfer);
      return sendChunk(to, transfer);
    },
    receive(from, { at, received }) {
      const transfer = transfers.get(from);
      if (transfer?.snapshot.at.index !== at.index) return;
      // The reply to a repeated chunk: the next chunk is already on its way.
      if (received === transfer.from) return;
      transfer.from = received;
      sendChunk(from, transfer);
    },
    receiveAppendReply(from, number) {
      if (transfers.get(from)?.number === number) transfers.delete(from);
    },
  };
}
