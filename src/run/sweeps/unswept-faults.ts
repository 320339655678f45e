/** Lists the faults that a system declares, and for which its sweep has no step. */
import type { SweepMarks } from '../../core/model/sweep.ts';
import type { ResolvedPlan } from '../plan/resolved-plan.ts';
import { skippedByOption, sweepsCluster } from '../plan/sweep-settings.ts';

type UntriedSteps = SweepMarks['sweep-planned']['notTried'];

export function unsweptFaults(resolved: ResolvedPlan): UntriedSteps {
  const { system, workload, runtime, unsweptNemeses = [] } = resolved;
  const faults: UntriedSteps[number][] = [];
  const list = (family: string, fault: string, why = 'the sweep has no such step'): void => {
    faults.push({ id: family, fault, target: '', why, flags: `--nemesis ${family}` });
  };
  if (Object.values(system.roles).some(({ next }) => next !== undefined)) {
    if (sweepsCluster(workload))
      list('upgrade', 'rolling an upgrade back', 'the old version need not read newer data');
    else list('upgrade', 'an upgrade');
  }
  if (system.failpoints === true) list('failpoint', 'failpoints');
  const triesLeaving = resolved.nemeses.some(({ family }) => family === 'membership');
  if (system.offers.includes('leave-cluster') && !triesLeaving)
    list('membership', 'nodes that leave');
  for (const family of unsweptNemeses) {
    const row = { id: family, fault: family, target: '', steps: [family], isCustom: true };
    if (resolved.sweep!.skip?.includes(family))
      faults.push({ ...row, cause: 'skipped', why: skippedByOption });
    else if (runtime.isVirtual)
      faults.push({ ...row, cause: 'impossible', why: 'it needs real nodes' });
    else list(family, family);
  }
  return faults;
}
