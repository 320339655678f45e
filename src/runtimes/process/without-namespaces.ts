/**
 * Checks whether a system can run if its processes get no mount namespaces, as under Docker's
 * default seccomp profile. Services and their databases can. Set-ups that would be unsafe or
 * misleading are refused.
 */
import { lookup } from 'node:dns/promises';
import { environmentError } from '../../core/errors.ts';
import { hostNamesOf, nameOfRole } from '../../core/model/roles.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import type { System } from '../../core/seams/system.ts';
import { socketsToHide } from '../user-databases/host-sockets.ts';

/**
 * Returns the role that needs hosts files, if any: one with several replicas. They tell each other
 * their addresses, which must therefore be the same names at every node. A system that declares no
 * roles is one such cluster.
 */
export function clusterRoleOf(system: System): string | undefined {
  if (system.plannedRoles === undefined) return system.name;
  const role = system.plannedRoles.find(
    ({ replicated, external, count }) => replicated && !external && count !== 1,
  );
  return role && nameOfRole(system, role.name);
}

/** Without this warning, a node that cannot find another would look like a bug in the system. */
export const namesWarning =
  'nodes have no hosts files here: the names of roles work only in their commands and environment, not in code or files';

/** Throws if a node could reach a server of this host instead of a role. */
export async function refuseHostServers(spec: ClusterSpec, whyNoNamespaces: string): Promise<void> {
  const [socket] = socketsToHide(spec);
  if (socket !== undefined)
    throw environmentError(
      `this host's database at ${socket} cannot be hidden from the nodes: ${whyNoNamespaces}`,
      'stop that server, or use --runtime docker',
    );
  const receivers = spec.topology.roles.filter(({ listens, external }) => listens && !external);
  const names = receivers.flatMap(({ nodes }) => nodes.flatMap((node) => hostNamesOf(spec, node)));
  const resolved = await Promise.all(
    [...new Set(names)].map(async (name) => ({ name, found: await lookup(name).catch(() => {}) })),
  );
  const taken = resolved.find(({ found }) => found !== undefined);
  if (taken !== undefined)
    throw environmentError(
      `${taken.name} is the name of a role, but resolves to ${taken.found!.address} on this host, and ${whyNoNamespaces}`,
      'rename the role or the other host, so that no node can reach the wrong one',
    );
}
