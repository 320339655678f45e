/**
 * A member as follower: makes its log the same as the leader's, and applies entries up to the
 * leader's high-water mark.
 *
 * Heartbeats carry the mark too, and say nothing about the follower's log. Applying up to the mark
 * would be wrong:
 *   the follower has entry 5 of an old leader; the new leader has committed another entry 5;
 *   a heartbeat with mark 5 arrives before the append that replaces the entry.
 * So the follower keeps the index up to which its log matches this leader's, and never applies
 * more.
 *
 * The leader sends appends without waiting for answers. Those that arrive while the disk is busy
 * are written together, with one sync.
 */
import { sometimes } from '../../../src/assert/index.ts';
import type { SnapshotChunk, SnapshotReceived } from '../low-water-mark/messages.ts';
import {
  type LogEntry,
  logIndex,
  type LogIndex,
  type LogPosition,
  noEntry,
} from '../write-ahead-log/entry.ts';
import { hasEntry, mismatchHint } from './log-matching.ts';
import type { Member } from './member.ts';
import type { Append, Appended, Heartbeat, InGeneration, Mismatched } from './messages.ts';

export interface Following<Command> {
  /**
   * Appends the entries to the log, and returns the answer to send to the leader once the log is on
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

export type FollowersParts<Command> = Pick<
  Member<Command>,
  'log' | 'committed' | 'generations' | 'reconcile' | 'installer'
>;

export type MakeFollowing = typeof following;

export function following<Command>(member: FollowersParts<Command>): Following<Command> {
  const { log, committed, generations, reconcile, installer } = member;
  /** The log matches the leader's up to here, and is on disk up to here. */
  let verified = noEntry;
  /** The same, once the log is on disk, and the leader's mark as of the last append. */
  let unsynced = { verified: noEntry, mark: noEntry };
  const follow = (leadersMark: LogIndex): void =>
    committed.follow(leadersMark, verified, generations.current);
  return {
    async receiveAppend({ number, before: sentAfter, entries: sent, mark }) {
      const generation = generations.current;
      const { before, entries } = afterSnapshot(log, sentAfter, sent);
      if (!hasEntry(log, before))
        return { kind: 'mismatched', generation, number, hint: mismatchHint(log, before) };
      const { cutFrom, append } = reconcile(log, entries);
      sometimes(cutFrom !== undefined, 'a follower replaces entries of an older leader');
      if (cutFrom !== undefined) {
        verified = logIndex(Math.min(verified, cutFrom - 1));
        unsynced = { verified, mark };
        await log.cutFrom(cutFrom);
      }
      for (const entry of append) log.append(entry.generation, entry.command);
      const matched = logIndex(before.index + entries.length);
      unsynced = { verified: logIndex(Math.max(unsynced.verified, matched)), mark };
      return { kind: 'appended', generation, number, matched };
    },
    synced() {
      verified = logIndex(Math.max(verified, unsynced.verified));
      follow(unsynced.mark);
    },
    async receiveSnapshotChunk(chunk) {
      const { at, number } = chunk;
      const generation = generations.current;
      // The log may restart after the snapshot. The entries below that point, and their comparison,
      // are gone then.
      verified = logIndex(Math.min(verified, committed.mark));
      const taken = await installer.receive(chunk);
      if (taken !== 'installed') return { kind: 'snapshot-received', generation, at, ...taken };
      verified = logIndex(Math.max(verified, at.index));
      unsynced = { ...unsynced, verified };
      return { kind: 'appended', generation, number, matched: at.index };
    },
    receiveHeartbeat: ({ mark }) => follow(mark),
    forgetLeader() {
      verified = noEntry;
      unsynced = { verified: noEntry, mark: noEntry };
    },
  };
}

/**
 * The part of an append after the entries that a snapshot covers: those are committed, so the
 * leader has the same ones.
 */
function afterSnapshot<Command>(
  log: Pick<Member<Command>['log'], 'first' | 'generationAt'>,
  before: LogPosition,
  entries: readonly LogEntry<Command>[],
): Pick<Append<Command>, 'before' | 'entries'> {
  const covered = logIndex(log.first - 1);
  if (before.index >= covered) return { before, entries };
  return {
    before: { index: covered, generation: log.generationAt(covered) },
    entries: entries.filter(({ index }) => index > covered),
  };
}
