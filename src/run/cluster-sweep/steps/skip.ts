/** Decides what `sweep.skip` leaves out. Its words are compared with names, and never parsed. */
import type { Plan } from '../../../core/model/plan.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import { stepNameOf } from './names.ts';
import { type BasicFault, type ClusterStep, crashIn, familiesUsedBy } from './step.ts';

/** The words that name the step. Without its role, an id names that step of every role. */
export function wordsFor(step: ClusterStep, plan: Pick<Plan, 'roles'>): string[] {
  const { id, fault } = stepNameOf(step, plan);
  const faults = [fault, ...familiesUsedBy(step)];
  const role = plan.roles && step.role?.name;
  if (role === undefined) return [id, ...faults];
  return [id, ...faults, stepNameOf(step, {}).id, ...faults.map((each) => `${each}:${role}`)];
}

/** `roles` are those that faults may target. */
export function isSkipped(
  step: ClusterStep,
  skip: readonly string[],
  plan: Pick<Plan, 'roles'>,
  roles: readonly RoleNodes[],
): boolean {
  if (wordsFor(step, plan).some((word) => skip.includes(word))) return true;
  const crash = crashIn(step);
  return crash !== undefined && rolesAllowing(crash, skip, roles).length === 0;
}

/** Of the roles that the fault would hit, those for which the user has not skipped it. */
export function rolesAllowing(
  { family, target, role }: BasicFault,
  skip: readonly string[],
  roles: readonly RoleNodes[],
): RoleNodes[] {
  return (role ? [role] : roles).filter(({ name }) => {
    const words = [family, `${family}:${name}`].flatMap((word) => [word, `${word}:${target}`]);
    return !words.some((word) => skip.includes(word));
  });
}
