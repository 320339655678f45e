/**
 * Gives one process its own hosts file: the command runs in a private mount namespace, in which the
 * file replaces /etc/hosts. The host itself is not changed. Linux only; without CAP_SYS_ADMIN it
 * needs user namespaces.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { userNamespaceFlags } from '../../core/host/privileges.ts';
import { runSync } from '../../core/host/processes.ts';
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
  // Without these files, resolvers query DNS at localhost, which also reaches the guard.
  return [
    ...replacing('/etc/resolv.conf', file, () => 'nameserver 127.0.0.11\nsearch .\n'),
    ...replacing('/etc/nsswitch.conf', `${file}+nsswitch`, withDnsAfterFiles),
  ];
}

/** systemd-resolved and mDNS would respond from the host's network, and end the look-up. */
export const withDnsAfterFiles = (nsswitch: string): string =>
  nsswitch.replace(/^hosts:(?![ \t]*files[ \t]+dns\b)[ \t]*/m, 'hosts: files dns ');

/** A prefix that mounts a changed `copy` over `path`. Empty if there is nothing to change. */
function replacing(
  path: string,
  copy: string,
  change: (text: string) => string,
): readonly string[] {
  if (!existsSync(path)) return [];
  const original = readFileSync(path, 'utf8');
  const changed = change(original);
  if (changed === original) return [];
  writeFileSync(copy, changed);
  return ['sh', '-c', `mount --bind "$0" ${path} && exec "$@"`, copy];
}

/** Why this does not work on this host, found out by trying it; undefined if it works. */
export function noHostsFile(): string | undefined {
  if (process.platform !== 'linux')
    return 'only Linux gives a process a separate hosts file and loopback addresses';
  const [file, ...args] = underHostsFile('/dev/null', ['true']);
  const tried = runSync(file!, args);
  if (tried.exitCode === 0) return undefined;
  return `a process cannot be given a separate hosts file here (${namespaceFailure(tried)}); that needs unshare, and CAP_SYS_ADMIN or user namespaces`;
}

let isPossible: boolean | undefined;

/** Whether hosts files work on this host. The test runs only once. */
export const hasHostsFiles = (): boolean => (isPossible ??= noHostsFile() === undefined);
