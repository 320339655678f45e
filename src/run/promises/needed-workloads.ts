/** Finds the workloads that a system's promises need, besides the one that a sweep runs. */
import { usageError } from '../../core/errors.ts';
import type { Plan } from '../../core/model/plan.ts';
import { sweepScenario } from '../../core/model/scenarios.ts';
import { jobOf, shardOf } from '../../core/model/shard.ts';
import { sweepOnly } from '../../core/model/sweep.ts';
import {
  isDisclaimed,
  isJudgedBy,
  optionsOfPromises,
  promisesIn,
  promiseText,
  type StatedPromise,
} from '../../core/promises/registry.ts';
import type { System } from '../../core/seams/system.ts';
import type { Workload } from '../../core/seams/workload.ts';
import type { JudgedCluster } from '../../store/clusters.ts';
import { bindCalls, missingIn, runsOn } from '../clients/session-calls.ts';
import type { Definitions } from '../plan/definitions.ts';
import type { ResolvedPlan } from '../plan/resolved-plan.ts';
import { dividesWorkloads, sweepWorkloads } from '../plan/sweep-settings.ts';

/** Where several workloads can test a promise, these find the most. */
const strongest = ['register', 'revisions', 'append', 'delivery'];

/** Throws a usage error for a promise whose subject no workload has with the system's calls. */
export function workloadsNeededBy(
  { system, workload }: Pick<ResolvedPlan, 'system' | 'workload'>,
  { workloads }: Definitions,
): string[] {
  const promises = { ...system.documented, ...system.declared };
  const options = optionsOfPromises(promises);
  const candidates = [
    workload,
    ...strongest.map((name) => workloads[name]!),
    ...Object.values(workloads),
  ];
  const runnable = candidates.filter((each) => runsOn(each, system));
  // A client may know only the steps that the transactions of its own workload have.
  const safe = runnable.filter((each) => each === workload || ![each, workload].every(transacts));
  const needed = new Set<Workload>();
  // The first becomes a system's default, so a promise about certain calls chooses first.
  const stated = promisesIn(promises)
    .filter((each) => !isDisclaimed(each))
    .toSorted((a, b) => Number(!a.definition.checkers) - Number(!b.definition.checkers));
  for (const promise of stated) {
    const judges = (each: Workload): boolean =>
      isJudgedBy(promise, { name: each.name, checks: each.checks(options) });
    const found = [...needed, ...safe].find(judges);
    if (found === undefined) requireCalls(promise, system, candidates);
    else needed.add(found);
  }
  return Array.from(needed, ({ name }) => name).filter((name) => name !== workload.name);
}

const transacts = ({ calls }: Workload): boolean => 'transact' in calls;

function requireCalls(promise: StatedPromise, system: System, all: readonly Workload[]): void {
  const { checkers = [] } = promise.definition;
  const related = all.filter((each) =>
    each.checks({}).some(({ checker }) => checkers.includes(checker)),
  );
  if (related.length === 0 || related.some((each) => runsOn(each, system))) return;
  throw usageError(
    `${system.name} promises ${promiseText(promise)}, but offers no calls that test it`,
    `offer ${missingIn(related[0]!.calls, system.offers).join(', ')}, or remove the promise`,
  );
}

/** Whether it is a sweep, or a shard of one, whose steps the user has not selected. */
export const hasAllSteps = ({ options, sweep }: Plan): boolean =>
  sweep !== undefined && !(sweepOnly in options || sweepScenario in options);

/**
 * Those that this run adds. Each shard gets a consecutive block of them, so the parts into which
 * `--jobs` splits a shard have exactly that shard's workloads.
 */
export function furtherWorkloadsOf(plan: Plan): readonly string[] {
  // Those of a job's sweep run beside the jobs.
  if (!hasAllSteps(plan) || jobOf(plan)) return [];
  const all = plan.options[sweepWorkloads]?.split(',') ?? [];
  const { index, of } = shardOf(plan) ?? { index: 1, of: 1 };
  const ownerOf = (position: number): number =>
    dividesWorkloads(plan) ? Math.floor((position * of) / all.length) + 1 : 1;
  return all.filter((_, position) => ownerOf(position) === index);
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
