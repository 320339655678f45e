/**
 * Follower Reads: every node serves reads from its own state, so that not all reads go to the
 * leader.
 *
 * A follower lags behind, and a client may read from one node after another:
 *   the client writes x at the leader, as entry 9, and reads x at a follower that has applied 8.
 * So every reply includes the log index of the state that it was read from. The client sends the
 * highest index it has seen with each read: its session token. A follower that has not applied that
 * entry yet waits until it has. So a client reads its own writes and never sees an older state
 * after a newer one. It may see other clients' writes late.
 */
import type { Env } from '../../sdk/env.ts';
import { noEntry, type LogIndex } from '../write-ahead-log/entry.ts';

export interface FollowerReads {
  /** The node's state includes this entry and all before it. */
  applied(index: LogIndex): void;
  /** Calls back once the state includes the newest entry that the client has seen. */
  read(seen: number, read: FollowerRead): void;
}

export interface FollowerRead {
  /** The state may be read; it includes all entries up to `at`. */
  readonly ready: (at: LogIndex) => void;
  /** The entry was not applied in time, or too many reads are waiting. */
  readonly refused: () => void;
}

export interface FollowerReadsOptions {
  readonly expiryMs: number;
  readonly waitingMax: number;
}

export type MakeFollowerReads = typeof followerReads;

export function followerReads(
  env: Pick<Env, 'after'>,
  { expiryMs, waitingMax }: FollowerReadsOptions,
): FollowerReads {
  let appliedIndex = noEntry;
  /** The waiting reads, each with the log index that it waits for. */
  const waiting = new Map<FollowerRead, number>();
  return {
    applied(index) {
      appliedIndex = index;
      for (const [read, seen] of waiting)
        if (seen <= index && waiting.delete(read)) read.ready(index);
    },
    read(seen, read) {
      if (seen <= appliedIndex) return read.ready(appliedIndex);
      if (waiting.size >= waitingMax) return read.refused();
      waiting.set(read, seen);
      env.after(expiryMs, () => {
        if (waiting.delete(read)) read.refused();
      });
    },
  };
}
