/**
 * The services of a Compose cluster are one role, unless something names one of them as a role: a
 * recorded plan, `--image node1=…`, or a step in `sweep.skip`.
 */
import { DspError } from '../../core/errors.ts';
import type { Plan } from '../../core/model/plan.ts';
import { rulesOf } from '../../core/model/rules.ts';
import type { PlannedRole } from '../../core/model/topology.ts';
import type { System } from '../../core/seams/system.ts';

/** The system with its services grouped as the plan has them. */
export function withPlannedGroups(system: System, plan: Pick<Plan, 'roles' | 'rules'>): System {
  const { compose } = system;
  if (compose === undefined || plan.roles === undefined) return system;
  const { readsMembers } = rulesOf(plan);
  const separate = plan.roles
    .map(({ name }) => name)
    .filter((name) => compose.separable.includes(name));
  if (readsMembers && separate.length === 0) return system;
  return { ...system, ...compose.read({ readsMembers, separate }) };
}

/**
 * Calls `plan` with the system's roles. If it rejects a name that can be a role, it is called again
 * with that role. Steps are not parsed for such names: in `kill:leader`, `leader` may be a service.
 */
export function withAcceptedGroups(
  { plannedRoles, compose }: System,
  plan: (roles: readonly PlannedRole[] | undefined) => Plan,
): Plan {
  const separate: string[] = [];
  let firstError: unknown;
  for (let roles = plannedRoles; ; roles = compose!.read({ separate }).plannedRoles) {
    try {
      return plan(roles);
    } catch (error) {
      firstError ??= error;
      const words = error instanceof DspError ? error.message.split(/->|[^\w.-]/) : [];
      const named = compose?.separable.find(
        (name) => words.includes(name) && !separate.includes(name),
      );
      if (named === undefined) throw firstError;
      separate.push(named);
    }
  }
}
