/**
 * The shrinking passes that tidy a plan without removing operations: they renumber client threads
 * without gaps, drop nemeses that have no operations, and fit the time limit to the schedule.
 */
import { isFault, type ScheduledOperation } from '../../core/model/schedule.ts';
import { clientNodes, topologyOf } from '../../core/model/topology.ts';
import { scheduleSeconds } from '../../core/generator/scheduled.ts';
import { firstFailing, type ShrinkPass } from './pass.ts';
import { withOperations, type ScheduledPlan } from './scheduled-plan.ts';

/** Closes the gaps in the thread numbers, if that lowers the number of clients. */
export const compactThreads: ShrinkPass = {
  name: 'close-ranks',
  description: 'renumbers the client threads, keeping their nodes',
  run: (plan, attempt) => {
    const candidate = renumbered(plan);
    return firstFailing(plan, candidate.concurrency < plan.concurrency ? [candidate] : [], attempt);
  },
};

/** Added to the schedule's length to get the time limit, because delayed clients finish late. */
const spareSeconds = 5;

/**
 * Drops idle nemeses with their options, and lowers the time limit. That should not affect the
 * failure, but the result is verified anyway.
 */
export const tidyUp: ShrinkPass = {
  name: 'tidy-up',
  description: 'leaves out unused parts of the plan',
  run: (plan, attempt) => {
    const candidate = tidied(plan);
    const isNew = JSON.stringify(candidate) !== JSON.stringify(plan);
    return firstFailing(plan, isNew ? [candidate] : [], attempt);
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
  const nodeCount = clientNodes(topologyOf(plan)).length;
  const nextThreadOfNode = Array.from({ length: nodeCount }, (_, node) => node);
  const newThreads = new Map<unknown, number>();
  for (const thread of used.toSorted((a, b) => a - b)) {
    const node = thread % nodeCount;
    newThreads.set(thread, nextThreadOfNode[node]!);
    nextThreadOfNode[node]! += nodeCount;
  }
  const moved = (operation: ScheduledOperation): ScheduledOperation => ({
    ...operation,
    thread: newThreads.get(operation.thread) ?? operation.thread,
  });
  const concurrency = Math.max(0, ...newThreads.values()) + 1;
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
      Math.ceil(scheduleSeconds(operations)) + spareSeconds,
    ),
  };
}
