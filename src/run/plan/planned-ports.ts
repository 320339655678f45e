/**
 * A run may discover ports that a Compose service listens on but does not declare
 * (`../found-ports.ts`). The plan records them as `foundPorts`, and this module adds them to the
 * system's roles, so that they get links like declared ports.
 */
import type { PlannedRole } from '../../core/model/topology.ts';
import type { Role, RoleMember, ServerPorts } from '../../core/seams/role.ts';
import type { System } from '../../core/seams/system.ts';

export function withPlannedPorts(system: System, planned: readonly PlannedRole[] = []): System {
  if (!system.plannedRoles || !planned.some(({ foundPorts }) => foundPorts)) return system;
  const roles = { ...system.roles };
  const plannedRoles = system.plannedRoles.map((role) => {
    const ports = planned.find(({ name }) => name === role.name)?.foundPorts;
    const listening = ports && withMorePorts(roles[role.name]!, ports);
    if (listening === undefined) return role;
    roles[role.name] = listening;
    return listeningAt(role, ports);
  });
  return { ...system, roles, plannedRoles };
}

function withMorePorts(role: Role, found: readonly number[]): Role | undefined {
  // Each node may listen at only some of the ports of its role.
  const extended = (ports: ServerPorts): ServerPorts => ({
    ...ports,
    optional: [...(ports.optional ?? []), ...found],
  });
  const listening = role.withPorts?.(found) ?? role;
  if (listening.ports === undefined) return undefined;
  const members: Record<string, RoleMember> = {};
  for (const [node, member] of Object.entries(listening.members ?? {}))
    members[node] = member.ports ? { ...member, ports: extended(member.ports) } : member;
  return { ...listening, ports: extended(listening.ports), members };
}

/** The role with these ports; unchanged if there are none. */
export const listeningAt = (
  role: PlannedRole,
  foundPorts: PlannedRole['foundPorts'],
): PlannedRole => (foundPorts ? { ...role, listens: true, foundPorts } : role);
