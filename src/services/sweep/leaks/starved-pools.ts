/**
 * Names the pool that keeps a service from responding. It is starved if requests time out while its
 * connections sit idle in transactions: their holders are waiting for another connection.
 */
import { clientsHost } from '../../../core/model/ids.ts';
import type { Leftover } from '../../../core/model/sweep.ts';
import { formatRequest, pause, viewLinks, type WatchContext } from './view.ts';

/** Fewer idle transactions are a leak or a held lock, and not a full pool. */
const connectionsMin = 2;
/** A service that is only overloaded sends some statement within this time. */
const stillMs = 2000;

/** Call it when the service has not recovered, and its requests time out. */
export async function starvedPools(context: WatchContext): Promise<Leftover[]> {
  const before = await viewLinks(context);
  const idleBefore = new Set(before.flatMap((link) => link.idleTransactions.map(({ id }) => id)));
  if (idleBefore.size < connectionsMin) return [];
  await pause(context, stillMs).catch(() => {});
  if (context.signal.aborted) return [];
  const starved = (await viewLinks(context)).filter(
    ({ from, idleTransactions: idle, waiting }) =>
      from !== clientsHost &&
      waiting === 0 &&
      idle.length >= connectionsMin &&
      idle.every(({ id }) => idleBefore.has(id)),
  );
  return Array.from(Map.groupBy(starved, ({ route }) => route).values(), ([link]) => {
    const { from, to, roles, idleTransactions: idle } = link!;
    const last = formatRequest(link!, idle[0]!.text);
    const summary = `the pool of ${from} to ${to} is starved: requests hang while ${idle.length} connections sit in a transaction after ${last}`;
    return { type: 'pool-starved', ...roles, summary, isCertain: true };
  });
}
