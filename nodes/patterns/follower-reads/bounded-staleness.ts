/**
 * Bounded staleness: what a follower must have applied before it serves a read, so that no result
 * is older than a limit.
 *
 * A follower cannot tell how old its state is: when it is cut off, its newest entry stays the same.
 * So it asks the leader for the newest committed entry, and waits until it has applied that one.
 * The limit counts from when it *asked*, not from when the reply came:
 *   the leader replies 8; while the reply is on its way, entry 9 is committed.
 * One reply serves all reads for as long as the limit allows.
 */
import type { Env } from '../../sdk/env.ts';
import type { LogIndex } from '../write-ahead-log/entry.ts';

/** The newest committed entry according to the leader; undefined if no leader replies. */
export type AskLeader = () => Promise<LogIndex | undefined>;

/** The share of the limit that is used, because this node's clock may be slow. */
const usedShareOfLimit = 0.75;

/** Asks the leader only if its last reply is too old for a read with the limit `staleMsMax`. */
export function boundedStaleness(
  env: Pick<Env, 'monotonicNow'>,
  staleMsMax: number,
  askLeader: AskLeader,
): AskLeader {
  let last:
    | { readonly askedAt: number; readonly newest: Promise<LogIndex | undefined> }
    | undefined;
  return async () => {
    const now = env.monotonicNow();
    if (last === undefined || now - last.askedAt >= staleMsMax * usedShareOfLimit)
      last = { askedAt: now, newest: askLeader() };
    const request = last;
    const newest = await request.newest;
    // Do not keep a failed request, so that the next read asks again.
    if (newest === undefined && last === request) last = undefined;
    return newest;
  };
}
