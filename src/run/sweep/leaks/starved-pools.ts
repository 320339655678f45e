/**
 * Names the pool that keeps a service from responding. It is starved if requests wait while its
 * connections sit idle in transactions: their holders are waiting for another connection.
 */
import { clientsHost } from '../../../core/model/ids.ts';
import type { Leftover } from '../../../core/model/sweep.ts';
import { formatRequest, viewLinks, type WatchContext } from './view.ts';

/** Fewer idle transactions are a leak or a held lock, and not a full pool. */
const connectionsMin = 2;

/** Call it when the service has not recovered. */
export async function starvedPools(context: WatchContext): Promise<Leftover[]> {
  const starved = (await viewLinks(context)).filter(
    ({ from, idleTransactions, waiting }) =>
      from !== clientsHost && waiting === 0 && idleTransactions.length >= connectionsMin,
  );
  return Array.from(Map.groupBy(starved, ({ route }) => route).values(), ([link]) => {
    const { from, to, roles, idleTransactions } = link!;
    const last = formatRequest(link!, idleTransactions[0]!.text);
    const summary = `the pool of ${from} to ${to} is starved: ${idleTransactions.length} connections sit in a transaction after ${last}, and requests hang`;
    return { type: 'pool-starved', ...roles, summary, isCertain: true };
  });
}
