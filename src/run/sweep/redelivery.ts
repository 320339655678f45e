/** How long the effects of a step may take to arrive. */
import { defaultRecoveryBoundSeconds, type Plan } from '../../core/model/plan.ts';
import type { SweepStep } from '../../core/model/sweep.ts';
import { isKeyValue } from '../../core/protocols/registry.ts';
import type { UsedLink } from './leaks/leaks.ts';

/** BullMQ hands out an interrupted job again after its lock of 30 s and two checks 30 s apart. */
const redeliverySeconds = 100;

export function effectBoundSeconds(
  { recoveryBoundSeconds: bound, given }: Pick<Plan, 'recoveryBoundSeconds' | 'given'>,
  { target }: Pick<SweepStep, 'target'>,
  links: readonly UsedLink[],
): number {
  if (bound !== defaultRecoveryBoundSeconds || given?.settings.includes('recoveryBoundSeconds'))
    return bound;
  const mayInterruptJobs = links
    .filter(({ protocol, takesJobs }) => isKeyValue(protocol) && takesJobs)
    .some(({ from, to }) => [from, to, `${from} → ${to}`].includes(target));
  return mayInterruptJobs ? redeliverySeconds : bound;
}
