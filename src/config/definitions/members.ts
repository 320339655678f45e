/** Converts `members` of a role: the settings in which its nodes differ. */
import type { Role, RoleMember, ServerPorts } from '../../core/seams/role.ts';
import type { RoleDefinition } from './define-role.ts';
import type { Ports } from './define-server.ts';

/** Completes the ports of each member from those of its role. */
export function membersFrom({ members, ports: common }: RoleDefinition): Role['members'] {
  if (members === undefined) return undefined;
  const entries = Object.entries(members).map(
    ([node, { ports, ...rest }]): [string, RoleMember] => [
      node,
      { ...rest, ...(common && ports && { ports: withDefaultPeers({ ...common, ...ports }) }) },
    ],
  );
  return Object.fromEntries(entries);
}

export const withDefaultPeers = (ports: Ports): ServerPorts => ({
  ...ports,
  peers: ports.peers ?? [ports.client],
});
