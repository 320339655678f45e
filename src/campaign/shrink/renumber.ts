/**
 * The shrinking passes that tidy a plan without removing operations: they renumber client threads
 * without gaps, drop nemeses that have no operations, and fit the time limit to the schedule.
 */
import { isFault, type ScheduledOperation } from '../../core/model/schedule.ts';
import { clientNodes, topologyOf } from '../../core/model/topology.ts';
import { secondsOf } from '../../core/generator/scheduled.ts';
import { firstOf, type Pass } from './pass.ts';
import { withOperations, type ScheduledPlan } from './scheduled-plan.ts';

export const closeRanks: Pass = {
  name: 'close-ranks',
  description: 'numbers the client threads anew, each staying with its node',
  run: (plan, attempt) => {
    const candidate = renumbered(plan);
    return firstOf(plan, candidate.concurrency < plan.concurrency ? [candidate] : [], attempt);
  },
};

/** A run may take longer than its schedule. */
const spareSeconds = 5;

/** These changes should not affect the failure, but the result is verified anyway. */
export const tidyUp: Pass = {
  name: 'tidy-up',
  description: 'leaves out what the schedule does not need of the plan',
  run: (plan, attempt) => {
    const candidate = tidied(plan);
    const isNew = JSON.stringify(candidate) !== JSON.stringify(plan);
    return firstOf(plan, isNew ? [candidate] : [], attempt);
  },
};

/**
 * Gives the used threads the lowest numbers that keep each on its node: thread t uses node t modulo
 * the number of nodes that serve clients.
 */
export function renumbered(plan: ScheduledPlan): ScheduledPlan {
  const { operations } = plan.schedule;
  const used = [
    ...new Set(operations.flatMap(({ thread }) => (typeof thread === 'number' ? thread : []))),
  ];
  const nodes = clientNodes(topologyOf(plan)).length;
  const next = Array.from({ length: nodes }, (_, node) => node);
  const numbers = new Map<unknown, number>();
  for (const thread of used.toSorted((a, b) => a - b)) {
    const node = thread % nodes;
    numbers.set(thread, next[node]!);
    next[node]! += nodes;
  }
  const moved = (operation: ScheduledOperation): ScheduledOperation => ({
    ...operation,
    thread: numbers.get(operation.thread) ?? operation.thread,
  });
  const concurrency = Math.max(0, ...numbers.values()) + 1;
  return { ...withOperations(plan, operations.map(moved)), concurrency };
}

function tidied(plan: ScheduledPlan): ScheduledPlan {
  const { operations } = plan.schedule;
  const busy = new Set(operations.filter(isFault).map(({ thread }) => thread));
  const nemeses = plan.nemeses.filter((family) => busy.has(`nemesis:${family}`));
  const idle = plan.nemeses.filter((family) => !nemeses.includes(family));
  const options = Object.entries(plan.options).filter(
    ([name]) => !idle.some((family) => name.startsWith(`${family}.`)),
  );
  return {
    ...plan,
    nemeses,
    options: Object.fromEntries(options),
    timeLimitSeconds: Math.min(
      plan.timeLimitSeconds,
      Math.ceil(secondsOf(operations)) + spareSeconds,
    ),
  };
}
