/** The rules on which Raft's safety rests, each with the well-known ways to get it wrong. */
import { bug } from './settings.ts';
import type { Entry } from './storage.ts';
import type { Append, Campaign, Message } from './transport.ts';

type Log = readonly Entry[];

export function isOutdated({ type, term }: Message, currentTerm: number): boolean {
  // A deposed leader overwrites what its successor has committed.
  if (bug === 'obeys-old-leader' && type === 'append') return false;
  // The voter may have elected another node in the current term.
  if (bug === 'counts-old-votes' && type === 'vote') return false;
  return term < currentTerm;
}

/** The election restriction: a leader must hold every committed entry. */
export function isUpToDate({ logLength, lastTerm }: Campaign, log: Log): boolean {
  const ownLastTerm = log.at(-1)!.term;
  // A deposed leader wins with the entries that it appended while it was cut off.
  if (bug === 'votes-by-length') return logLength >= log.length;
  // A lagging follower wins without the entries that the other two nodes have committed.
  if (bug === 'votes-by-term') return lastTerm >= ownLastTerm;
  return lastTerm === ownLastTerm ? logLength >= log.length : lastTerm > ownLastTerm;
}

/** The consistency check: if the previous entry matches the leader's, so do all before it. */
export function matchesPrevious({ index, previousTerm }: Append, log: Log): boolean {
  // The new entries follow a deposed leader's uncommitted ones, which are then applied too.
  if (bug === 'skips-previous-term') return index <= log.length;
  return log[index - 1]?.term === previousTerm;
}

/**
 * The offset of the first entry to store, or -1. Entries that the log already has are skipped,
 * because a late message must not truncate those that followed it.
 */
export function firstNewOffset({ index, entries }: Append, log: Log): number {
  // Another entry at the same index passes for a duplicate, and is acknowledged and applied.
  if (bug === 'keeps-conflicts')
    return entries.findIndex((_entry, offset) => index + offset >= log.length);
  return entries.findIndex(({ term }, offset) => log[index + offset]?.term !== term);
}

/** An entry of an older term can be overwritten even on a majority (figure 8 of the paper). */
export function mayCommitByCount(entry: Entry | undefined, currentTerm: number): boolean {
  return entry?.term === currentTerm || bug === 'commits-old-term';
}
