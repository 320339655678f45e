/** The stage `faults`: which faults of the plan this host cannot inject. It injects none. */
import type { ActiveRun } from '../phases/active-run.ts';
import { skipped, type StageResult, worked } from './stage.ts';

export function listFaults({ resolved: { nemeses }, cluster }: ActiveRun): StageResult {
  if (nemeses.length === 0) return skipped('none are configured');
  const byReason = Map.groupBy(nemeses, ({ needs }) =>
    needs.map((need) => cluster.unavailable?.[need]).find((why) => why !== undefined),
  );
  const familiesWith = (why: string | undefined): string =>
    (byReason.get(why) ?? []).map(({ family }) => family).join(', ');
  const reasons = [...byReason.keys()].filter((why) => why !== undefined);
  return worked(
    `available: ${familiesWith(undefined) || 'none'}`,
    reasons.map((why) => `cannot inject ${familiesWith(why)}: ${why}`),
  );
}
