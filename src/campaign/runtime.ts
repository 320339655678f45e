/** Limits of a campaign that depend on its runtime. */
import { availableParallelism } from 'node:os';
import { drainSecondsMax, type Plan, slowStartSecondsOf } from '../core/model/plan.ts';
import { traitsOf } from '../core/model/runtime-traits.ts';
import { loadSecondsMaxOf } from '../core/model/mode-traits.ts';

/**
 * The default number of workers: one for each core under the simulator. Otherwise only one, because
 * concurrent runs slow each other down, which looks like a fault.
 */
export const workersFor = (plan: Pick<Plan, 'runtime'>): number =>
  traitsOf(plan.runtime).isVirtual ? availableParallelism() : 1;

/**
 * The wall-clock limit of a run: twice its planned duration, the time limit of a check, and some
 * time to start. Real processes get extra time to start slowly and to work off a backlog.
 */
export const runSecondsMaxOf = (plan: Plan): number =>
  Math.ceil(
    2 *
      (loadSecondsMaxOf(plan) +
        plan.recoveryBoundSeconds +
        plan.quietSeconds +
        plan.readyTimeoutMs / 1000) +
      (traitsOf(plan.runtime).isVirtual ? 0 : drainSecondsMax + slowStartSecondsOf(plan)) +
      plan.checkBudgetSeconds +
      startSecondsMax,
  );

const startSecondsMax = 60;

/**
 * The heap of a worker. It holds a run and its checks, so it needs the memory limit of a check plus
 * the size of the longest history.
 */
export const memoryMegabytesOf = (plan: Plan): number =>
  plan.checkMemoryMegabytes + runMegabytesMax;

const runMegabytesMax = 512;
