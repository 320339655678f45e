/** Applies the `foundPorts` of a plan's roles to its system. */
import type { PlannedRole } from '../../core/model/topology.ts';
import type { System } from '../../core/seams/system.ts';

export function withPlannedPorts(system: System, planned: readonly PlannedRole[] = []): System {
  return planned.reduce((changed, { name, foundPorts }) => {
    const role = foundPorts && changed.roles[name]?.withPorts?.(foundPorts);
    if (!role) return changed;
    const plannedRoles = changed.plannedRoles!.map((each) =>
      each.name === name ? { ...each, listens: true, foundPorts } : each,
    );
    return { ...changed, roles: { ...changed.roles, [name]: role }, plannedRoles };
  }, system);
}
