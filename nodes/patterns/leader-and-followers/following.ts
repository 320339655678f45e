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
 * The leader sends appends without waiting for replies. Those that arrive while the disk is busy
 * are written together, with one sync.
 */
import { sometimes } from '../../../src/assert/index.ts';
import {
  type LogEntry,
  logIndex,
  type LogIndex,
  type LogPosition,
  noEntry,
} from '../write-ahead-log/entry.ts';
import { hasEntry, mismatchHint } from './log-matching.ts';
import type { Member, FollowersParts } from './member.ts';
import type { Append } from './messages.ts';
import type { Following } from './role-interfaces.ts';

export function following<Command>(member: FollowersParts<Command>): Following<Command> {
  const { log, committed, generations, reconcile, installer } = member;
  /** The log matches the leader's up to here, and is on disk up to here. */
  let verified = noEntry;
  /** The value that `verified` will have after the next sync, and the leader's latest mark. */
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
      // `sometimes` only records that a test run has reached this case.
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
      // Installing the snapshot may empty the log. Uncommitted entries are gone then, so they no
      // longer count as verified.
      verified = logIndex(Math.min(verified, committed.mark));
      const progress = await installer.receive(chunk);
      if (progress !== 'installed')
        return { kind: 'snapshot-received', generation, at, ...progress };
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
