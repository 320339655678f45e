/**
 * The shrinking passes that remove parts of a schedule: the phases after the load, its tail, whole
 * threads and keys, faults, and single operations.
 */
import { isFault, type ScheduledOperation } from '../../core/model/schedule.ts';
import { fewerGroups, firstFailing, type ShrinkPass } from './pass.ts';
import { withOperations } from './scheduled-plan.ts';

export const noCalm: ShrinkPass = {
  name: 'no-calm',
  description: 'leaves out recovery and final reads',
  run: (plan, attempt) => {
    const candidate = { ...plan, schedule: { ...plan.schedule, calm: false } };
    return firstFailing(plan, plan.schedule.calm ? [candidate] : [], attempt);
  },
};

/**
 * Bisects the length of the load. Failure is not monotonic in the length, so this may miss a
 * shorter failing run, but it always finds a failing one and needs only a few attempts.
 */
export const endSooner: ShrinkPass = {
  name: 'end-sooner',
  description: 'ends the load sooner',
  async run(plan, attempt) {
    const { operations } = plan.schedule;
    let smallest = plan;
    let passingLength = 0;
    let failingLength = operations.length;
    while (failingLength - passingLength > 1) {
      const middle = Math.floor((passingLength + failingLength) / 2);
      const accepted = await attempt(withOperations(smallest, operations.slice(0, middle)));
      smallest = accepted ?? smallest;
      if (accepted === undefined) passingLength = middle;
      else failingLength = middle;
    }
    return smallest;
  },
};

/**
 * Removes all operations of a client thread or of a nemesis. A removed thread's node stays in the
 * cluster.
 */
export const fewerThreads: ShrinkPass = {
  name: 'fewer-threads',
  description: 'leaves out all that a client thread, or a nemesis, does',
  run: (plan, attempt) => fewerGroups(plan, ({ thread }) => thread, attempt),
};

/** Faults have no key, so they are kept. */
export const fewerKeys: ShrinkPass = {
  name: 'fewer-keys',
  description: 'leaves out all operations of a key',
  run: (plan, attempt) => fewerGroups(plan, ({ key }) => key, attempt),
};

/**
 * Removes starts and stops in pairs: a stop without its start has nothing to heal, and a start
 * without its stop is a different fault.
 */
export const fewerFaults: ShrinkPass = {
  name: 'fewer-faults',
  description: 'leaves out a fault, its start with its stop',
  run(plan, attempt) {
    const ordinals = faultOrdinals(plan.schedule.operations);
    return fewerGroups(plan, (operation) => ordinals.get(operation), attempt);
  },
};

/** The last and most expensive pass: it takes at least as many runs as there are operations. */
export const fewerOperations: ShrinkPass = {
  name: 'fewer-operations',
  description: 'leaves out single operations, and the stops of faults',
  run: (plan, attempt) => fewerGroups(plan, (operation) => operation, attempt),
};

/** `partition 1` for the first start of a partition and for the following stop. */
function faultOrdinals(
  operations: readonly ScheduledOperation[],
): ReadonlyMap<ScheduledOperation, string> {
  const startCounts = new Map<unknown, number>();
  const ordinals = new Map<ScheduledOperation, string>();
  for (const operation of operations.filter(isFault)) {
    const { thread, f } = operation;
    if (f === 'start') startCounts.set(thread, (startCounts.get(thread) ?? 0) + 1);
    ordinals.set(operation, `${thread} ${startCounts.get(thread) ?? 0}`);
  }
  return ordinals;
}
