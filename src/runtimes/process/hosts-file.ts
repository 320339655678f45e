/**
 * Gives one process its own hosts file: the command runs in a private mount namespace, in which the
 * file replaces /etc/hosts. The host itself is not changed. Linux only; without CAP_SYS_ADMIN it
 * needs user namespaces.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { userNamespaceFlags } from '../../core/host/privileges.ts';
import { namespaceFailure } from '../network/namespace-failure.ts';

/** `$0` is the hosts file, the rest the command. */
const script = 'mount --bind "$0" /etc/hosts && exec "$@"';

export function underHostsFile(hostsFile: string, command: readonly string[]): readonly string[] {
  return ['unshare', '--mount', ...userNamespaceFlags, 'sh', '-c', script, hostsFile, ...command];
}

/**
 * A prefix for a command under `underHostsFile` that sends DNS queries to the node's guard, which
 * controls its traffic to the outside (`../network/egress`). The host's settings could name an IPv6
 * server, which has no route in the node's network, or add search domains. `file` is where the
 * replacement for /etc/resolv.conf is written.
 */
export function withGuardAsResolver(file: string): readonly string[] {
  // Without that file, resolvers query localhost, which also reaches the guard.
  if (!existsSync('/etc/resolv.conf')) return [];
  writeFileSync(file, 'nameserver 127.0.0.11\nsearch .\n');
  return ['sh', '-c', 'mount --bind "$0" /etc/resolv.conf && exec "$@"', file];
}

/** Why this does not work on this host, found out by trying it; undefined if it works. */
export function noHostsFile(): string | undefined {
  if (process.platform !== 'linux')
    return 'only Linux gives a process a separate hosts file and loopback addresses';
  const [file, ...args] = underHostsFile('/dev/null', ['true']);
  const tried = spawnSync(file!, args, { encoding: 'utf8' });
  if (tried.status === 0) return undefined;
  return `a process cannot be given a separate hosts file here (${namespaceFailure(tried)}); that needs unshare, and CAP_SYS_ADMIN or user namespaces`;
}

let isPossible: boolean | undefined;

/** Whether hosts files work on this host. The test runs only once. */
export const hasHostsFiles = (): boolean => (isPossible ??= noHostsFile() === undefined);
