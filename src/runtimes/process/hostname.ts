/** Gives a process its own host name, in a UTS namespace; see uts_namespaces(7). */
import { existsSync, writeFileSync } from 'node:fs';
import { runSync } from '../../core/host/processes.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { hostnameOf } from '../../core/model/node-addresses.ts';
import type { Deployment } from '../../core/model/roles.ts';
import { orderedNamesOf } from '../network/host-entries.ts';
import { underHostsFile } from './hosts-file.ts';

/**
 * A prefix for a command under `underHostsFile`, which provides the privileges. `file` is where the
 * replacement for /etc/hostname is written.
 */
export function withHostname(name: string, file: string): readonly string[] {
  if (!existsSync('/etc/hostname')) return named(name);
  writeFileSync(file, `${name}\n`);
  return [...named(name), 'sh', '-c', 'mount --bind "$0" /etc/hostname && exec "$@"', file];
}

/** `$0` is the name. Only the host's root may write the file; other users need the program. */
const script =
  '{ printf %s "$0" >/proc/sys/kernel/hostname; } 2>/dev/null || command -p hostname "$0" && exec "$@"';

const named = (name: string): readonly string[] => ['unshare', '--uts', 'sh', '-c', script, name];

/** The node's names, with the one that its process has if that had to be changed. */
export function namesInHostsFile(deployment: Deployment, node: NodeId): readonly string[] {
  const wanted = hostnameOf(deployment, node);
  const actual = settableHostname(wanted) ?? wanted;
  return [...orderedNamesOf(deployment, node), ...(actual === wanted ? [] : [actual])];
}

/**
 * The closest to `name` that a process can be called here; undefined if it keeps the host's name.
 * Compose allows underscores, which the `hostname` program rejects.
 */
export function settableHostname(name: string): string | undefined {
  if (name.length > nameLengthMax) return undefined;
  const labels = name.split('.').map((label) => label.match(/[a-z\d]+(-+[a-z\d]+)*/gi)?.join('-'));
  const standard = labels.filter(Boolean).join('.');
  if (standard !== name && canSet('any_name')) return name;
  return standard !== '' && canSet('standard-name') ? standard : undefined;
}

/** HOST_NAME_MAX of Linux. */
const nameLengthMax = 64;

const tried = new Map<string, boolean>();

function canSet(name: string): boolean {
  if (!tried.has(name)) {
    const [file, ...args] = underHostsFile('/dev/null', [...named(name), 'true']);
    tried.set(name, runSync(file!, args).exitCode === 0);
  }
  return tried.get(name)!;
}
