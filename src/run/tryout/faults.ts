/** The stage `faults`: which faults of the plan this host cannot inject. It injects none. */
import type { ActiveRun } from '../phases/active-run.ts';
import { skipped, type StageResult, worked } from './stage.ts';

export async function listFaults({ resolved, cluster }: ActiveRun): Promise<StageResult> {
  if (resolved.nemeses.length === 0) return skipped('none are configured');
  // A sweep is started with all its nemeses, and plans the lag of a replica only if it sees one.
  const links = (await cluster.links.connections?.activity()) ?? [];
  const hasReplica = links.some(({ replicates }) => replicates);
  const nemeses = resolved.nemeses.filter(({ family }) => family !== 'replica-lag' || hasReplica);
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
