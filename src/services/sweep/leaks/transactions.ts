/** Finds connections that stay idle in a transaction while no request is in flight. */
import type { Leftover } from '../../../core/model/sweep.ts';
import type { IdleTransaction } from '../../../core/seams/activity.ts';
import { type LinkView, formatRequest, type WatchContext, watchUntil } from './view.ts';

type IdleOnLink = IdleTransaction & { readonly link: LinkView };

/** A transaction that stays idle this long before any fault belongs to the baseline. */
const calmIdleMs = 1000;

/** Records the idle transactions that are normal, and returns a check for new ones. */
export async function watchTransactions(context: WatchContext): Promise<() => Promise<Leftover[]>> {
  // A leader may hold its lock in a transaction, and some drivers leave one open after any read.
  const baseline = await stayingIdle(context, calmIdleMs, () => true);
  const reported = new Set<number>();
  // The baseline excuses a transaction between the same roles if it has the same statement or no
  // locks.
  const isNew = ({ id, link, shape, hasLocks }: IdleOnLink): boolean =>
    !reported.has(id) &&
    !baseline.some((each) => each.link.route === link.route && (each.shape === shape || !hasLocks));
  return async () => {
    const idle = await stayingIdle(context, context.boundSeconds * 1000, isNew);
    for (const { id } of idle) reported.add(id);
    // A transaction without locks is only a warning, and not worth this wait after every step.
    baseline.push(...idle.filter(({ hasLocks }) => !hasLocks));
    return Array.from(Map.groupBy(idle, ({ link }) => link.route).values(), (all) => {
      const { link, text, hasLocks } = all.find((each) => each.hasLocks) ?? all[0]!;
      const more = all.length > 1 ? `, and ${all.length - 1} more` : '';
      return {
        type: 'idle-in-transaction',
        ...link.roles,
        summary: `${link.from} left a transaction on ${link.to} idle for ${context.boundSeconds} s after ${formatRequest(link, text)}${more}`,
        isCertain: hasLocks,
      };
    });
  };
}

/** Returns the wanted transactions that are idle at the call and stay idle for `ms`. */
async function stayingIdle(
  context: WatchContext,
  ms: number,
  isWanted: (idle: IdleOnLink) => boolean,
): Promise<IdleOnLink[]> {
  let idle: IdleOnLink[] | undefined;
  await watchUntil(context, ms, (links) => {
    const now = links.flatMap((link) => link.idleTransactions.map((each) => ({ ...each, link })));
    const ids = new Set(now.map(({ id }) => id));
    idle = idle?.filter(({ id }) => ids.has(id)) ?? now.filter(isWanted);
    return idle.length === 0;
  });
  return idle!;
}
