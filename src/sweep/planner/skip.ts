/** Decides what `sweep.skip` leaves out. Its words are compared with names, and never parsed. */
import type { Plan } from '../../core/model/plan.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import { namesOf, rolesAllowing } from '../../run/sweeps/skipped-faults.ts';
import { stepNameOf } from './names.ts';
import { type ClusterStep, crashIn, familiesUsedBy } from './step.ts';

/** The words that name the step. Without its role, an id names that step of every role. */
export function wordsFor(step: ClusterStep, plan: Pick<Plan, 'roles'>): string[] {
  const { id, fault } = stepNameOf(step, plan);
  const faults = step.fault === 'role-cut' ? ['partition'] : [fault, ...familiesUsedBy(step)];
  if (plan.roles === undefined || step.role === undefined) return [id, ...faults];
  const { role } = step;
  const roles = step.fault === 'role-cut' ? [role, ...step.from] : [role];
  const ofRoles = roles.flatMap(namesOf).flatMap((name) => faults.map((each) => `${each}:${name}`));
  // What a part of a joint role need not survive, the whole need not either.
  const idIn = (name: string): string => stepNameOf({ ...step, role: { ...role, name } }, plan).id;
  const ofParts = namesOf(role).slice(1).map(idIn);
  return [id, ...faults, stepNameOf(step, {}).id, ...ofRoles, ...ofParts];
}

/** `roles` are those that faults may target. */
export function isSkipped(
  step: ClusterStep,
  skip: readonly string[],
  plan: Pick<Plan, 'roles'>,
  roles: readonly RoleNodes[],
): boolean {
  if (wordsFor(step, plan).some((word) => skip.includes(word))) return true;
  if (isSkippedAsUnreplicated(step, skip, plan)) return true;
  if (step.fault === 'scenario')
    return step.scenario.faults.some(
      (fault) => rolesAllowing({ ...fault, role: step.role }, skip, roles).length === 0,
    );
  const crash = crashIn(step);
  return crash !== undefined && rolesAllowing(crash, skip, roles).length === 0;
}

/**
 * A role that is not declared as replicated lists its faults with the target `all`. Skipping one of
 * them also skips its other targets, which the role gets only because of its traffic.
 */
function isSkippedAsUnreplicated(
  step: ClusterStep,
  skip: readonly string[],
  plan: Pick<Plan, 'roles'>,
): boolean {
  const { role } = step;
  if (plan.roles === undefined || role === undefined) return false;
  const isDeclared = plan.roles.some(({ name, replicated }) => name === role.name && replicated);
  // A replicated role has no clock step with the target `all` that the word could mean instead.
  if (isDeclared && !step.fault.startsWith('clock-')) return false;
  const scopes = [...(isDeclared ? [] : ['']), ...namesOf(role).map((name) => `:${name}`)];
  return [stepNameOf(step, plan).fault, ...familiesUsedBy(step)].some((fault) =>
    scopes.some((scope) => skip.includes(`${fault}${scope}:all`)),
  );
}
