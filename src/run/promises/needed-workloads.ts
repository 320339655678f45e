/** Finds the workloads that a system's promises need, besides the one that a sweep runs. */
import { usageError } from '../../core/errors.ts';
import type { Plan } from '../../core/model/plan.ts';
import {
  isJudgedBy,
  needsWorkload,
  promiseNamesIn,
  promiseText,
} from '../../core/model/promises.ts';
import { sweepScenario } from '../../core/model/scenarios.ts';
import { shardOf } from '../../core/model/shard.ts';
import { sweepOnly } from '../../core/model/sweep.ts';
import type { System } from '../../core/seams/system.ts';
import type { Workload } from '../../core/seams/workload.ts';
import type { JudgedCluster } from '../../store/clusters.ts';
import { bindCalls, missingIn } from '../clients/session-calls.ts';
import type { Definitions } from '../plan/definitions.ts';
import type { ResolvedPlan } from '../plan/resolved-plan.ts';
import { sweepWorkloads } from '../plan/sweep-settings.ts';

/** Where several workloads can test a promise, these find the most. */
const strongest = ['register', 'revisions', 'append', 'delivery'];

/** Throws a usage error for a promise that no workload can test with the system's calls. */
export function workloadsNeededBy(
  { system, workload }: Pick<ResolvedPlan, 'system' | 'workload'>,
  { workloads }: Definitions,
): string[] {
  const promises = { ...system.documented, ...system.declared };
  const candidates = [
    workload,
    ...strongest.map((name) => workloads[name]!),
    ...Object.values(workloads),
  ];
  const runsHere = (each: Workload): boolean =>
    (each.system ?? system.name) === system.name && bindCalls(each, system) !== undefined;
  const needed = promiseNamesIn(promises)
    .filter(needsWorkload)
    .map((name) => {
      const judges = (each: Workload): boolean => isJudgedBy(name, each.checks({}));
      const found = candidates.filter(runsHere).find(judges);
      if (found !== undefined) return found.name;
      const missing = missingIn(candidates.find(judges)!.calls, system.offers);
      throw usageError(
        `${system.name} promises ${promiseText(name, promises)}, but offers no calls that test it`,
        `offer ${missing.join(', ')}, or remove the promise`,
      );
    });
  return [...new Set(needed)].filter((name) => name !== workload.name);
}

/** Those that this run adds. Of several shards, the first runs them. */
export function furtherWorkloadsOf({ options, sweep }: Plan): readonly string[] {
  const isPartial = sweepOnly in options || sweepScenario in options;
  if (sweep === undefined || isPartial || (shardOf({ options })?.index ?? 1) > 1) return [];
  return options[sweepWorkloads]?.split(',') ?? [];
}

export const workloadsLeft = (whole: Plan, clusters: readonly JudgedCluster[]): string[] =>
  furtherWorkloadsOf(whole).filter((name) => clusters.every(({ plan }) => plan.workload !== name));

/** The system's own choice, or that of its promises if it lacks the calls of the `usual` one. */
export function defaultWorkloadOf(
  system: System,
  usual: string,
  definitions: Definitions,
): string | undefined {
  const workload = definitions.workloads[usual];
  if (system.workload !== undefined || !system.declared || workload === undefined)
    return system.workload;
  return bindCalls(workload, system)
    ? undefined
    : workloadsNeededBy({ system, workload }, definitions)[0];
}
