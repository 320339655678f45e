/** Decides whether a failing invariant can still come true, so that the calm step need not wait. */
import { clientsHost } from '../../core/model/ids.ts';
import { isSql } from '../../core/protocols/registry.ts';
import type { LinkActivity } from '../../core/seams/activity.ts';

/** `hasUsedService`: the inspections sent requests to it, rather than queries to a database. */
export type IsStill = (after: 'inspection' | 'pause', hasUsedService?: boolean) => Promise<boolean>;

/**
 * True as long as all state is in SQL databases, every inspection has reached them, and nothing
 * else has. A cache or a queue may change without any traffic.
 */
export function watchStillness(activity: () => Promise<readonly LinkActivity[]>): IsStill {
  let before: number | undefined;
  let isStill = true;
  return async (after, hasUsedService = false) => {
    const used = (await activity()).filter(
      ({ from, requests }) => from !== clientsHost && requests > 0,
    );
    const total = used.reduce((sum, { requests }) => sum + requests, 0);
    const isExpected = before === undefined || total > before === hasUsedService;
    const isBusy = after === 'pause' && used.some(({ waiting }) => waiting > 0);
    const usesOnlySql = used.every(({ protocol }) => isSql(protocol));
    before = total;
    return (isStill &&= total > 0 && usesOnlySql && isExpected && !isBusy);
  };
}
