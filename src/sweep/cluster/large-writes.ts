/** Aims large values at the faults of disks, and reports a sweep whose writes were too small. */
import { nemesisProcess } from '../../core/history/entry.ts';
import type { WriteCounts } from '../../core/seams/host-faults.ts';
import { adviceForPadding } from '../../run/clients/value-padding.ts';
import type { ActiveRun } from '../../run/phases/active-run.ts';
import type { StepEnvironment } from '../environment.ts';
import { untriedStep } from '../step-spec.ts';

export function padValuesAtDiskFaults({ clients, resolved, listeners }: ActiveRun): void {
  const { padding } = clients;
  if (padding === undefined) return;
  const ofDisks = new Set<unknown>(
    resolved.nemeses
      .filter(({ needs }) => needs.some((need) => need.startsWith('disks.')))
      .map(({ family }) => nemesisProcess(family)),
  );
  listeners.add(({ process, type, f }) => {
    if (type === 'invoke' && f === 'start' && ofDisks.has(process)) padding.burst();
  });
}

/** Like other blind spots, it is listed only for a whole sweep. */
export async function noteSmallWrites(run: ActiveRun, environment: StepEnvironment): Promise<void> {
  const { cluster, resolved, plan, interpreter } = run;
  const writeCounts = cluster.disks?.writeCounts;
  if (!writeCounts || resolved.sweep!.only || !environment.canInject('power-loss')) return;
  const counts = await Promise.all(environment.faultNodes.map(writeCounts));
  const why = whyNoTornWrites(counts, adviceForPadding(resolved, plan.options));
  if (why === undefined || environment.signal.aborted) return;
  const notTried = [untriedStep('torn-writes', 'torn writes', why)];
  interpreter.note('sweep-extended', { steps: [], notTried });
}

/** With small values, fewer long writes than this are snapshots, and say nothing about a log. */
const longShareMin = 0.1;

/** `advice` is undefined if values were padded. */
export function whyNoTornWrites(
  counts: readonly WriteCounts[],
  advice: string | undefined,
): string | undefined {
  const all = counts.reduce((sum, each) => sum + each.all, 0);
  const long = counts.reduce((sum, each) => sum + each.longerThanSector, 0);
  if (all === 0 || long > (advice === undefined ? 0 : all * longShareMin)) return undefined;
  const seen = `${long === 0 ? 'none' : `only ${long}`} of ${all} writes to the disks exceeded a sector`;
  return `${seen}; ${advice ?? 'check that the nodes keep their values in dataFolder'}`;
}
