/**
 * Adds the names that a system may reach outside the cluster to a node's hosts file. Each name gets
 * a placeholder, an address from a reserved range that stands for it in the node's network. DNS
 * alone is not enough: the host's entries, systemd-resolved and nscd come first, and return real
 * addresses, which are blocked.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeId } from '../../core/model/ids.ts';
import { hostNamesOf } from '../../core/model/roles.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import { placeholderAddress } from '../network/egress/names.ts';
import { allowedNames } from '../network/egress/policy.ts';
import { nodeFolder } from '../nodes.ts';
import { withoutNames } from './commands.ts';

/** Names that also belong to a role are left to the role. */
export function addOutsideHosts(spec: ClusterSpec, node: NodeId): void {
  const allowed = allowedNames(spec.system.outside ?? []);
  if (allowed.length === 0) return;
  const roleNames = spec.topology.nodes.flatMap((each) => hostNamesOf(spec, each));
  const names = allowed.filter((name) => !roleNames.some((each) => each.toLowerCase() === name));
  const file = join(nodeFolder(spec.runFolder, node), 'hosts');
  const added = names.map((name) => `${placeholderAddress(allowed.indexOf(name))} ${name}`);
  const others = withoutNames(readFileSync(file, 'utf8'), names);
  writeFileSync(file, `${[...others, ...added].join('\n')}\n`);
}
