/**
 * The level to search for, when the claimed one cannot be decided as it is. A level with anomalies
 * that cannot be detected is proved by a stronger one. A level that needs an order which the
 * history does not record can only be refuted, by its counterpart without that order.
 */
import type { HistoryHeader } from '../../../src/core/history/entry.ts';
import { decidedLevels, implies, variantOf } from './levels.ts';

/**
 * `order` is what the order of the history's entries means: real time if it is undefined, else only
 * each client's order (`sessions`) or nothing (`none`).
 */
export function searchedLevel(claimed: string, order: HistoryHeader['order']): string {
  // Take the weakest of these decidable levels that implies the claimed one.
  if (!decidedLevels.includes(claimed))
    return ['consistent-view', 'snapshot-isolation', 'serializable'].find((stronger) =>
      implies(stronger, claimed),
    )!;
  // A level of variant 0 needs neither real time nor the order of clients.
  if (order === undefined || variantOf(claimed) === 0) return claimed;
  // Those prefixes name the order that a level needs. Keep as much of it as the history records.
  const base = claimed.replace(/^(?:strong-session|strong|strict)-/, '');
  return order === 'sessions' ? `strong-session-${base}` : base;
}
