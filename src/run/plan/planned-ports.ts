/** Applies the `foundPorts` of a plan's roles to its system. */
import type { PlannedRole } from '../../core/model/topology.ts';
import type { System } from '../../core/seams/system.ts';

export function withPlannedPorts(system: System, planned: readonly PlannedRole[] = []): System {
  if (!system.plannedRoles || !planned.some(({ foundPorts }) => foundPorts)) return system;
  const roles = { ...system.roles };
  const plannedRoles = system.plannedRoles.map((role) => {
    const ports = planned.find(({ name }) => name === role.name)?.foundPorts;
    const listening = ports && roles[role.name]!.withPorts?.(ports);
    if (listening === undefined) return role;
    roles[role.name] = listening;
    return listeningAt(role, ports);
  });
  return { ...system, roles, plannedRoles };
}

export const listeningAt = (
  role: PlannedRole,
  foundPorts: PlannedRole['foundPorts'],
): PlannedRole => (foundPorts ? { ...role, listens: true, foundPorts } : role);
