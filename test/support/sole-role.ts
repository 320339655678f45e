/** The one role of a system that declares none, for tests that read or change it. */
import type { Role } from '../../src/core/seams/role.ts';
import type { System } from '../../src/core/seams/system.ts';
import { soleRole } from '../../src/core/model/topology.ts';

export const roleIn = (system: System): Role => system.roles[soleRole]!;

export const withRole = (system: System, changes: Partial<Role>): System => ({
  ...system,
  roles: { [soleRole]: { ...roleIn(system), ...changes } },
});

/** The system with a server in place of its own program. */
export function withServer(system: System, server: Partial<Role>): System {
  const { probe, status, settled } = roleIn(system);
  return { ...system, roles: { [soleRole]: { probe, status, settled, ...server } } };
}
