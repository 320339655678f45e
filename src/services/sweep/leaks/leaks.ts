/**
 * Finds leftovers: damage that outlasts a fault, such as a stopped consumer, an idle transaction or
 * a shrunken pool. It compares the live connections after each step of a sweep with a baseline from
 * the calm step, which has no fault.
 */
import type { Leftover } from '../../../core/model/sweep.ts';
import type { UsedLink } from '../../../sweep/planner/system.ts';
import { watchConsumers } from './consumers.ts';
import { watchPools } from './pools.ts';
import { watchTransactions } from './transactions.ts';
import { sumBy, viewLinks, type WatchContext } from './view.ts';

/**
 * `baseline` and `check` require idle clients, and send bursts of actions themselves. `usedLinks`
 * divides the traffic so far by `actions`, the number of actions that caused it.
 */
export interface LeftoverWatcher {
  usedLinks(actions: number): Promise<UsedLink[]>;
  baseline(): Promise<void>;
  /** Reports each leftover once. It waits only while something looks wrong. */
  check(): Promise<Leftover[]>;
}

/** Starts to count traffic, and returns the watcher. */
export async function watchLeftovers(context: WatchContext): Promise<LeftoverWatcher> {
  // The first view of the links starts their counters.
  await viewLinks(context);
  const checks: (() => Promise<Leftover[]>)[] = [];
  // An abort is not an error here, so that an interrupted run still heals and shuts down.
  const unlessAborted = (error: unknown): [] => {
    if (!context.signal.aborted) throw error;
    return [];
  };
  return {
    async usedLinks(actions) {
      // A subscriber uses its link without sending anything.
      const used = (await viewLinks(context)).filter(
        ({ requests, consumers }) => requests + consumers.length > 0,
      );
      return Array.from(Map.groupBy(used, ({ route }) => route).values(), (links) => ({
        ...links[0]!.roles,
        protocol: links.find(({ protocol }) => protocol)?.protocol,
        requests: sumBy(links, ({ requests }) => requests) / actions,
        writes: sumBy(links, ({ writes }) => writes) / actions,
        durable: sumBy(links, ({ durable = 0 }) => durable) / actions,
        takesJobs: links.some(({ consumers }) => consumers.some(({ kind }) => kind === 'claim')),
        replicates: links.some(({ replicates }) => replicates),
        leases: links.flatMap(({ leases = [] }) => leases),
      }));
    },
    async baseline() {
      try {
        // Consumers come first, so that they have reconnected when transactions are checked.
        checks.push(...(await Promise.all([watchConsumers(context), watchTransactions(context)])));
        // Pools come last, because a burst may reuse a connection and end its transaction.
        checks.push(await watchPools(context));
      } catch (error) {
        unlessAborted(error);
      }
    },
    async check() {
      const found: Leftover[] = [];
      for (const check of checks) found.push(...(await check().catch(unlessAborted)));
      return found;
    },
  };
}
