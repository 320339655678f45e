/** The system and the topology of some roles, as a plan would have them. */
import type { RoleDefinition } from '../../src/config/definitions/define-role.ts';
import type { RolesDefinition } from '../../src/config/definitions/define-system.ts';
import { systemFrom } from '../../src/config/definitions/system.ts';
import { topologyOf } from '../../src/core/model/topology.ts';
import type { ClusterSpec } from '../../src/core/seams/runtime.ts';

export function deploymentOf(
  roles: Readonly<Record<string, RoleDefinition>>,
  settings: Pick<RolesDefinition, 'outside' | 'clients'> = {},
): Pick<ClusterSpec, 'system' | 'topology'> {
  const system = systemFrom('config', 'store', { roles, ...settings }, undefined, process.cwd());
  return { system, topology: topologyOf({ nodes: 3, roles: system.plannedRoles }) };
}
