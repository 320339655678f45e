/**
 * Generates the plans for one round of `search.ts`, which looks for a recorded failure whose own
 * schedule no longer fails. There are two kinds: a long run, which gives the faults many chances to
 * hit, and retimed copies of the schedule, which keep an order of events that a long run rarely
 * recreates.
 */
import { scheduleSeconds } from '../../core/generator/scheduled.ts';
import type { Key } from '../../core/history/entry.ts';
import type { Plan } from '../../core/model/plan.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { isFault, type ScheduledOperation } from '../../core/model/schedule.ts';
import { type Random, seededRandom } from '../../core/random.ts';
import { workloadContext } from '../../run/phases/generators.ts';
import { hasBuiltInClients } from '../../run/plan/definitions.ts';
import type { ResolvedPlan } from '../../run/plan/resolved-plan.ts';
import { conditionOptions } from '../../simulator/options.ts';
import { type ScheduledPlan, withOperations } from '../shrink/scheduled-plan.ts';
import { repeatedSchedule } from './repeated.ts';

/**
 * The number of retimed copies for a short, simulated schedule of a built-in system. Such a run
 * takes milliseconds, against a second with a user's service, which gets one copy.
 */
const cheapCopies = 20;
/** A schedule of at most this many operations counts as short. */
const shortLengthMax = 100;
/** The least duration of a load that is generated from the seed. */
const drawnSeconds = 20;
/** The number of actions in a generated load without faults, and the highest rate of actions. */
const drawnActions = 90;
const drawnActionsPerSecond = 30;
/** The simulator's option for random connection resets, and the rate that it is raised to. */
const resetsOption = 'sim.losses-per-hour';
const resetsPerHour = 36_000;
/** Lets delayed clients finish their schedule. */
const spareSeconds = 5;
/**
 * How many operations are generated to collect keys. Fresh keys grow with the load, so this stays
 * within the keys of a run of a few seconds.
 */
const keyDraws = 300;

/** The same arguments give the same plans. */
export function variations(plan: ScheduledPlan, resolved: ResolvedPlan, round: number): Plan[] {
  const { operations } = plan.schedule;
  const { isVirtual } = traitsOf(plan.runtime);
  const random = seededRandom(plan.seed).fork(`variations/${round}`);
  // A new seed draws new network conditions, so even rounds pin the recorded ones.
  const options = { ...(isVirtual && round % 2 === 0 && conditionOptions(plan)), ...plan.options };
  const base = { ...plan, options };
  // Only a workload of actions (calls of the user's service) has `openRun`.
  const hasActions = resolved.workload.openRun !== undefined;
  const long = hasActions
    ? longRunsOfActions(base, keysOf(plan, resolved), random)
    : [withGeneratedLoad(base)];
  const isCheap = hasBuiltInClients(plan) && operations.length <= shortLengthMax;
  const copies = Array.from({ length: isVirtual && isCheap ? cheapCopies : 1 }, () =>
    withLoad(base, retimed(operations, random)),
  );
  const seeded = (each: Plan, n: number): Plan => ({ ...each, seed: `${plan.seed}~${round}.${n}` });
  return [...long, ...copies].map(seeded);
}

/**
 * The long runs for a workload of actions: the schedule's own actions repeated, a generated load,
 * or both.
 */
function longRunsOfActions(plan: ScheduledPlan, keys: readonly Key[], random: Random): Plan[] {
  const { operations } = plan.schedule;
  const canRepeat = operations.length <= shortLengthMax && !operations.every(isFault);
  const repeats = canRepeat ? [withLoad(plan, repeatedSchedule(plan, keys, random))] : [];
  const rateOpsPerSec = Math.min(plan.rateOpsPerSec || Infinity, drawnActionsPerSecond);
  const generated = { ...withGeneratedLoad(plan), rateOpsPerSec };
  if (operations.some(isFault)) return repeats.length > 0 ? repeats : [generated];
  // Without faults, the race may be between the operations with which all clients test recovery
  // after the load. No schedule lists those, so several clients also get a generated load.
  const needsGenerated = plan.concurrency > 1 || repeats.length === 0;
  const timeLimitSeconds = Math.ceil(drawnActions / rateOpsPerSec);
  return [
    ...(needsGenerated ? [{ ...generated, timeLimitSeconds }] : []),
    ...repeats.map(withMoreResets),
  ];
}

/** Without a nemesis, the cause may be a random connection reset, so make those more frequent. */
function withMoreResets(plan: Plan): Plan {
  const perHour = Number(plan.options[resetsOption] ?? 0);
  if (perHour === 0 || perHour >= resetsPerHour) return plan;
  return { ...plan, options: { ...plan.options, [resetsOption]: String(resetsPerHour) } };
}

const withLoad = (plan: ScheduledPlan, operations: readonly ScheduledOperation[]): Plan => ({
  ...withOperations(plan, operations),
  timeLimitSeconds: Math.max(
    plan.timeLimitSeconds,
    Math.ceil(scheduleSeconds(operations)) + spareSeconds,
  ),
});

/**
 * Drops the schedule, so that the load is generated from the seed. Only actions can be repeated
 * instead, because other workloads have their own rules for unique values.
 */
function withGeneratedLoad({ schedule, ...plan }: ScheduledPlan): Plan {
  const threads = new Set(schedule.operations.map(({ thread }) => thread));
  const cycleSeconds = plan.stability.calmSeconds[1] + plan.stability.faultSeconds[1];
  return {
    ...plan,
    nemeses: plan.nemeses.filter((family) => threads.has(`nemesis:${family}`)),
    // A custom workload may be correct only with few clients.
    concurrency: Math.max(plan.concurrency, hasBuiltInClients(plan) ? 2 * plan.nodes : 1),
    timeLimitSeconds: Math.max(plan.timeLimitSeconds, drawnSeconds, cycleSeconds),
  };
}

/**
 * Randomly stretches the gaps. Most changes lengthen one, because shrinking left it barely long
 * enough.
 */
function retimed(operations: readonly ScheduledOperation[], random: Random): ScheduledOperation[] {
  let atNs = 0;
  return operations.map((operation, index) => {
    const gapNs = operation.atNs - (operations[index - 1]?.atNs ?? 0);
    atNs += Math.round(gapNs * (random.chance(0.5) ? 1 : 0.5 + 2 * random.fraction()));
    return { ...operation, atNs };
  });
}

/** The keys that a workload of actions uses, in the order of their first use. */
function keysOf(plan: Plan, resolved: ResolvedPlan): Key[] {
  // Step through the workload's generator with a single client that is always free.
  const context = { timeNs: 0, threads: [0], free: [0], processOf: () => 0, threadOf: () => 0 };
  const keys = new Set<Key>();
  let step = resolved.workload.generator(workloadContext(plan, resolved, 'load')).step(context);
  for (let n = 0; n < keyDraws && step.kind === 'operation'; n++) {
    if (step.operation.key !== undefined) keys.add(step.operation.key);
    step = step.next.step(context);
  }
  return [...keys];
}
