/**
 * Creates the stores of a run (see `layout.ts`). A folder is copied by mounting an overlay, which
 * costs the same whatever its size. All overlays are in the mount namespace of one holder process,
 * so they survive a node's kill, and nodes that share one also share its file locks.
 */
import { once } from 'node:events';
import { mkdirSync, readFileSync, statSync, symlinkSync } from 'node:fs';
import { execa } from 'execa';
import { isPrivileged, joinUserNamespace, userNamespaceFlags } from '../../core/host/privileges.ts';
import { environmentError } from '../../core/errors.ts';
import { isWithin } from '../../core/host/paths.ts';
import type { Supervisor } from '../supervisor/supervisor.ts';
import { copyFiles } from './copy.ts';
import type { Store } from './layout.ts';

/**
 * Returns the prefix of a command that enters the namespace, which ends with the supervisor.
 * Without root it is nested in the user namespace that `networkPrefix` enters.
 */
export async function createStores(
  stores: readonly Store[],
  excluded: readonly string[],
  supervisor: Pick<Supervisor, 'started'>,
  networkPrefix: readonly string[],
): Promise<readonly string[]> {
  const unshare = ['unshare', '--mount', ...userNamespaceFlags];
  const [file, ...args] = [...networkPrefix, ...unshare, 'sh', '-c', 'echo; read end'];
  const holder = execa(file, args, { detached: true, reject: false });
  if (holder.pid !== undefined) supervisor.started(holder.pid, 'private files');
  const failure = await Promise.race([holder, once(holder.stdout, 'data').then(() => undefined)]);
  if (failure) throw environmentError(`cannot create a mount namespace: ${failure.stderr}`);
  const prefix = [
    'nsenter',
    ...joinUserNamespace(holder.pid!),
    `--mount=/proc/${holder.pid}/ns/mnt`,
  ];
  for (const { path, copyOf } of stores) {
    if (copyOf === undefined) mkdirSync(path);
    else if (!(await tryOverlay(copyOf, path, prefix))) copyFiles(copyOf, path, excluded);
  }
  return prefix;
}

/** Fails without root before Linux 5.11, and where `target` is itself on an overlay. */
async function tryOverlay(
  source: string,
  target: string,
  prefix: readonly string[],
): Promise<boolean> {
  if (!statSync(source).isDirectory() || hasMountsBelow(source)) return false;
  const layers = `${target}.layers`;
  for (const folder of [target, layers, `${layers}/upper`, `${layers}/work`]) mkdirSync(folder);
  // Commas and colons of a path would be taken for separators in the options.
  symlinkSync(source, `${layers}/lower`);
  const options = `lowerdir=lower,upperdir=upper,workdir=work${isPrivileged ? '' : ',userxattr'}`;
  // The kernel creates work/work without permissions, which would keep a user from removing it.
  const script = `cd "$0" && mount -n -t overlay -o ${options} dsp "$1"; status=$?; chmod 700 work/*; exit $status`;
  const [file, ...args] = [...prefix, 'sh', '-c', script, layers, target];
  return !(await execa(file, args, { stdio: 'ignore', reject: false })).failed;
}

/** An overlay hides nested mounts, and `node_modules` is one in many development containers. */
const hasMountsBelow = (folder: string): boolean =>
  readFileSync('/proc/self/mountinfo', 'utf8')
    .split('\n')
    .map((line) => line.split(' ')[4] ?? '')
    .map((path) =>
      path.replaceAll(/\\(\d{3})/g, (_, code: string) => String.fromCodePoint(parseInt(code, 8))),
    )
    .some((path) => path !== folder && isWithin(path, folder));
