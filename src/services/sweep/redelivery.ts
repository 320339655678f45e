/**
 * Decides how long a sweep waits for the effects of a step, which injects one fault into one
 * target. If the fault interrupts a job, its effect appears only when the queue hands the job out
 * again.
 */
import { hasFixedBound, type Plan } from '../../core/model/plan.ts';
import type { SweepStep } from '../../core/model/sweep.ts';
import type { UsedLink } from '../../sweep/planner/system.ts';
import type { StepSpec } from '../../sweep/step-spec.ts';
import { isKeyValue } from '../../wire/protocols/registry.ts';

/**
 * The wait if a job may have been interrupted. BullMQ hands out such a job again after its lock of
 * 30 s and two checks 30 s apart.
 */
const redeliverySeconds = 100;

/** Extends the default bound if the step may interrupt a job. A bound that the user set stays. */
export function effectBoundSeconds(
  plan: Pick<Plan, 'recoveryBoundSeconds' | 'given'>,
  { name, role }: { readonly name: Pick<SweepStep, 'target'> } & Pick<StepSpec, 'role'>,
  links: readonly UsedLink[],
): number {
  const bound = plan.recoveryBoundSeconds;
  if (hasFixedBound(plan)) return bound;
  const mayInterruptJobs = links
    .filter(({ protocol, takesJobs }) => isKeyValue(protocol) && takesJobs)
    .some(({ from, to }) => [from, to, `${from} → ${to}`].includes(role?.name ?? name.target));
  return mayInterruptJobs ? redeliverySeconds : bound;
}
