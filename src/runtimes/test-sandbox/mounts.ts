/** The command prefixes that hide this host's database sockets and names from a test command. */
import { readFileSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { userNamespaceFlags } from '../../core/host/privileges.ts';
import { asCallingUser } from '../files/views.ts';
import { placeholderAddress } from '../network/egress/names.ts';
import { withoutNames } from '../process/commands.ts';
import { underHostsFile, withGuardAsResolver } from '../process/hosts-file.ts';
import { hidingSockets } from '../user-databases/host-sockets.ts';
import { noTestMounts } from './available.ts';
import type { SandboxSpec } from './spec.ts';

export const isolatedMounts = (
  spec: SandboxSpec,
  names: readonly string[],
  folder: string,
): readonly string[] => withOwnNames(names, folder, [...hidingSockets(spec), ...asCallingUser()]);

/**
 * `names` are those of the egress policy. The mounted files are written to `folder`, and the prefix
 * `inner` runs as root of the new mount namespace.
 */
export function withOwnNames(
  names: readonly string[],
  folder: string,
  inner: readonly string[],
): readonly string[] {
  // Java binds to the address of the host's name, which must therefore exist in this network.
  const ownName = hostname().toLowerCase();
  const ownNames = [...names, 'localhost'].includes(ownName) ? [] : [ownName];
  const lines = [
    ...withoutNames(readFileSync('/etc/hosts', 'utf8'), [...names, ...ownNames]),
    ...ownNames.map((name) => `127.0.0.1 ${name}`),
    ...names.map((name, index) => `${placeholderAddress(index)} ${name}`),
  ];
  const hostsFile = join(folder, 'hosts');
  writeFileSync(hostsFile, `${lines.join('\n')}\n`);
  return underHostsFile(hostsFile, [...withGuardAsResolver(join(folder, 'resolv.conf')), ...inner]);
}

/** In the host's network, the sockets are still hidden where that is possible. */
export function sharedMounts(spec: SandboxSpec): readonly string[] {
  const hiding = noTestMounts() === undefined ? hidingSockets(spec) : [];
  if (hiding.length === 0) return [];
  return ['unshare', '--mount', ...userNamespaceFlags, ...hiding, ...asCallingUser()];
}
