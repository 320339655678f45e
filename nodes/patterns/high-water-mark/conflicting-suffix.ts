/**
 * How a follower merges the leader's entries into its log, after an entry that both logs have.
 *
 * An entry with the same index and generation is the same entry and stays. The first entry of
 * another generation was never committed: it is removed with all later ones, and the leader's
 * entries replace them. Cutting the log where nothing differs would be wrong:
 *   the leader sends 5, then 5 6; the second message arrives first, and 6 is acknowledged;
 *   cutting behind 5 when the first message arrives would remove 6, which the leader relies on.
 */
import { logIndex, type LogEntry, type LogIndex } from '../write-ahead-log/entry.ts';
import type { GenerationsOfLog } from './high-water-mark.ts';

export interface Reconciliation<Command> {
  /** The log must be cut from here on before appending; undefined if nothing conflicts. */
  readonly cutFrom: LogIndex | undefined;
  readonly append: readonly LogEntry<Command>[];
}

export interface FollowersLog extends GenerationsOfLog {
  readonly last: { readonly index: LogIndex };
}

export type Reconcile = typeof reconcile;

/** `sent` are consecutive entries, and the log has the entry before the first of them. */
export function reconcile<Command>(
  log: FollowersLog,
  sent: readonly LogEntry<Command>[],
): Reconciliation<Command> {
  const firstNew = sent.findIndex(
    ({ index, generation }) => index > log.last.index || log.generationAt(index) !== generation,
  );
  if (firstNew < 0) return { cutFrom: undefined, append: [] };
  const first = sent[firstNew]!.index;
  return {
    cutFrom: first <= log.last.index ? logIndex(first) : undefined,
    append: sent.slice(firstNew),
  };
}
