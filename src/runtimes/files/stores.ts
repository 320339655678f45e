/**
 * Creates the stores of a run: the folders that nodes mount, which start empty or as a copy of the
 * user's files (see `layout.ts`). A folder is copied by mounting an overlay, which costs the same
 * whatever its size. All overlays are in the mount namespace of one holder process, so they survive
 * a node's kill, and nodes that share one also share its file locks.
 */
import { mkdirSync, statSync, symlinkSync } from 'node:fs';
import { execa } from 'execa';
import { isPrivileged, joinUserNamespace, userNamespaceFlags } from '../../core/host/privileges.ts';
import { environmentError } from '../../core/errors.ts';
import { isWithin } from '../../core/host/paths.ts';
import { holdNamespaces } from '../supervisor/namespace-holder.ts';
import type { Supervisor } from '../supervisor/supervisor.ts';
import { copyFiles } from './copy.ts';
import { mountsOfHost } from './host-mounts.ts';
import type { MountStore } from './layout.ts';

/**
 * Returns the prefix of a command that enters the namespace, which ends with the supervisor.
 * Without root it is nested in the user namespace that `networkPrefix` enters.
 */
export async function createStores(
  stores: readonly MountStore[],
  excluded: readonly string[],
  supervisor: Pick<Supervisor, 'started' | 'ended'>,
  networkPrefix: readonly string[],
): Promise<readonly string[]> {
  const unshare = ['unshare', '--mount', ...userNamespaceFlags];
  const holder = await holdNamespaces([...networkPrefix, ...unshare], supervisor, 'private files');
  if (typeof holder === 'string')
    throw environmentError(`cannot create a mount namespace: ${holder}`);
  const prefix = [
    'nsenter',
    ...joinUserNamespace(holder.pid),
    `--mount=/proc/${holder.pid}/ns/mnt`,
  ];
  for (const { path, copyOf } of stores) {
    if (copyOf === undefined) mkdirSync(path);
    else if (!(await tryOverlay(copyOf, path, prefix))) copyFiles(copyOf, path, excluded);
  }
  return prefix;
}

/**
 * Mounts an overlay of `source` at `target`, and returns whether that worked. It fails without root
 * before Linux 5.11, and where `target` is itself on an overlay.
 */
async function tryOverlay(
  source: string,
  target: string,
  prefix: readonly string[],
): Promise<boolean> {
  if (!statSync(source).isDirectory() || hasMountsBelow(source)) return false;
  const layers = `${target}.layers`;
  for (const folder of [target, layers, `${layers}/upper`, `${layers}/work`]) mkdirSync(folder);
  // The options name the source through a link, because commas and colons in its path would be
  // taken for separators.
  symlinkSync(source, `${layers}/lower`);
  const options = `lowerdir=lower,upperdir=upper,workdir=work${isPrivileged ? '' : ',userxattr'}`;
  // The kernel creates work/work without permissions, which would keep a user from removing it.
  const script = `cd "$0" && mount -n -t overlay -o ${options} dsp "$1"; status=$?; chmod 700 work/*; exit $status`;
  const [file, ...args] = [...prefix, 'sh', '-c', script, layers, target];
  return !(await execa(file, args, { stdio: 'ignore', reject: false })).failed;
}

/**
 * Whether anything is mounted below the folder. An overlay would hide it, and `node_modules` is
 * such a mount in many development containers.
 */
const hasMountsBelow = (folder: string): boolean =>
  mountsOfHost().some(({ point }) => point !== folder && isWithin(point, folder));
