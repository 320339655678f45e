/**
 * The committed part of the log: entries up to the high-water mark, each applied once and in order.
 * The mark is the highest index that a quorum has on disk.
 *
 * Applying is synchronous, so the state always includes exactly the entries below the mark. The
 * mark is not on disk: after a restart it begins at the node's snapshot, and later entries are
 * applied again to the snapshot's state.
 */
import type { Writable } from '../../../src/core/data/writable.ts';
import type { Env } from '../../sdk/env.ts';
import type { Generation } from '../generation-clock/generation.ts';
import type { HighWaterMark } from './high-water-mark.ts';
import { encodedCommand } from '../write-ahead-log/encoded-command.ts';
import { logIndex, noEntry, type LogEntry, type LogIndex } from '../write-ahead-log/entry.ts';
import type { WriteAheadLog } from '../write-ahead-log/write-ahead-log.ts';

export interface CommittedLog {
  readonly mark: LogIndex;
  /** Leader: `followers` is the last entry that each follower has on disk. */
  advance(followers: readonly LogIndex[], current: Generation): void;
  /** Follower: its log is known to be the same as the leader's up to `verified`. */
  follow(leadersMark: LogIndex, verified: LogIndex, current: Generation): void;
  /** The state includes all entries up to this one, from a snapshot: they are not applied. */
  skipTo(index: LogIndex): void;
}

/**
 * `rule` computes the mark, and `apply` applies one entry to the state. `reached` is called when
 * the state includes all entries up to the mark.
 */
export function committedLog<Command>(
  env: Pick<Env, 'trace'>,
  log: WriteAheadLog<Command>,
  rule: HighWaterMark,
  apply: (entry: LogEntry<Command>) => void,
  reached: (mark: LogIndex) => void = () => {},
): CommittedLog {
  const moveTo = (mark: LogIndex, current: Generation): void => {
    const from = committed.mark;
    if (mark <= from) return;
    committed.mark = mark;
    env.trace('high-water-mark-moved', { mark, generation: current });
    for (let index = from + 1; index <= mark; index++) applyOne(log.entryAt(logIndex(index)));
    reached(committed.mark);
  };
  const applyOne = (entry: LogEntry<Command>): void => {
    const { index, generation } = entry;
    env.trace('entry-applied', { index, generation, digest: encodedCommand(entry.command).digest });
    apply(entry);
  };
  const committed: Writable<CommittedLog> = {
    mark: noEntry,
    advance: (followers, current) => moveTo(rule.advance(followers, log, current), current),
    follow: (leadersMark, verified, current) => moveTo(rule.follow(leadersMark, verified), current),
    skipTo(index) {
      committed.mark = index;
      reached(index);
    },
  };
  return committed;
}
