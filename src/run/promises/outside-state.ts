/**
 * Withdraws the credit of power losses if the nodes keep data outside the disks that dsp serves.
 * The control that shows this leaves a row in the sweep's table, which every merge keeps.
 */
import type { StepResult } from '../../core/findings/sweep-table.ts';
import type { Plan } from '../../core/model/plan.ts';

/** The id of that row. */
export const outsideState = 'outside-state';

export const outsideRemedy = 'keep all data in `dataFolder`, where a power loss reaches it';

/** A kill loses nothing that a file has, wherever that file is. */
export const promisesPowerLoss = ({ promises }: Pick<Plan, 'promises'>): boolean =>
  promises?.values.durability?.endsWith('power-loss') === true;

/** Why no step could have broken the plan's `durability`; undefined if one could. */
export const whyNothingCanBeLost = (
  plan: Pick<Plan, 'promises'>,
  rows: readonly StepResult[],
): string | undefined =>
  promisesPowerLoss(plan) ? rows.find(({ id }) => id === outsideState)?.why : undefined;
