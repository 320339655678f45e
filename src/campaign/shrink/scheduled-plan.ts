/** A plan whose load is a schedule: the input and output of the shrinker. */
import { nodeCount } from '../../core/model/cluster-size.ts';
import type { Plan } from '../../core/model/plan.ts';
import { isFault, type Schedule, type ScheduledOperation } from '../../core/model/schedule.ts';
import { scheduleSeconds } from '../../core/generator/scheduled.ts';

export type ScheduledPlan = Plan & { readonly schedule: Schedule };

/** The size of a plan, as shown in progress lines. */
export interface Size {
  /** The number of starts, including faults that are only healed at the end of the load. */
  readonly faults: number;
  /** The number of clients' operations in the load. */
  readonly operations: number;
  readonly nodes: number;
  readonly seconds: number;
}

export function planSizeOf(plan: ScheduledPlan): Size {
  const { operations } = plan.schedule;
  return {
    faults: operations.filter((each) => isFault(each) && each.f === 'start').length,
    operations: operations.filter((each) => !isFault(each)).length,
    nodes: nodeCount(plan),
    seconds: scheduleSeconds(operations),
  };
}

/** The plan with its operations replaced. */
export const withOperations = (
  plan: ScheduledPlan,
  operations: readonly ScheduledOperation[],
): ScheduledPlan => ({ ...plan, schedule: { ...plan.schedule, operations } });
