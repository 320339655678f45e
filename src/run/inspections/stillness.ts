/**
 * Decides whether the system's state can no longer change. A failing invariant then cannot become
 * true, so the fault-free first step of a sweep need not wait for it. An inspection is a read of
 * the system's state for checking the invariants.
 */
import { clientsHost } from '../../core/model/ids.ts';
import { isSql } from '../../wire/protocols/registry.ts';
import type { LinkActivity } from '../../core/seams/activity.ts';

/**
 * Called after each inspection, and after each pause between two. `hasUsedService` says that the
 * inspections called the service instead of querying a database.
 */
export type IsStill = (after: 'inspection' | 'pause', hasUsedService?: boolean) => Promise<boolean>;

/**
 * The returned function stays true as long as all state is in SQL databases, every inspection has
 * reached them, and no other traffic has. A cache or a queue may change without any traffic.
 */
export function watchStillness(activity: () => Promise<readonly LinkActivity[]>): IsStill {
  let previousTotal: number | undefined;
  let isStill = true;
  return async (after, hasUsedService = false) => {
    const used = (await activity()).filter(
      ({ from, requests }) => from !== clientsHost && requests > 0,
    );
    const total = used.reduce((sum, { requests }) => sum + requests, 0);
    // The service's traffic must grow exactly when an inspection has called it.
    const isTrafficExpected =
      previousTotal === undefined || total > previousTotal === hasUsedService;
    const isBusy = after === 'pause' && used.some(({ waiting }) => waiting > 0);
    const usesOnlySql = used.every(({ protocol }) => isSql(protocol));
    previousTotal = total;
    // Once false, the result stays false.
    return (isStill &&= total > 0 && usesOnlySql && isTrafficExpected && !isBusy);
  };
}
