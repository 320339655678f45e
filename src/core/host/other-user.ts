/** Runs servers that refuse to run as root, such as PostgreSQL, in a way that this host allows. */
import { lchownSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { environmentError, messageOf } from '../errors.ts';
import { type LinuxCapability, hasCapability, userNamespaceFlags } from './privileges.ts';
import { runSync } from './processes.ts';

export interface OtherUser {
  /**
   * - `namespace`: the caller has another id in a user namespace, and keeps its own files.
   * - `setuid`: root really becomes another user, who must be given the data folder.
   * - `none`: the caller is not root, and has no namespaces.
   */
  readonly method: 'namespace' | 'setuid' | 'none';
  /** Goes before the server's command. */
  readonly prefix: readonly string[];
}

/** The conventional id of the user and group that own no files. */
export const otherUserId = 65_534;

const inNamespace = ['unshare', `--map-user=${otherUserId}`, `--map-group=${otherUserId}`];

/**
 * The command prefix that switches from root to the other user. The server keeps root's access to
 * files (`dac_override`), as it does in a namespace, because its folders are often below /root.
 * Without the securebit, access(2) would ignore that capability.
 */
const withSetuid = [
  'setpriv',
  `--reuid=${otherUserId}`,
  `--regid=${otherUserId}`,
  '--clear-groups',
  '--securebits=+no_setuid_fixup',
  '--inh-caps=+dac_override',
  '--ambient-caps=+dac_override',
];

/**
 * The capabilities that root needs to start that user's processes, end them, and remove their
 * files. Docker grants all of them.
 */
const neededForSetuid: readonly LinuxCapability[] = [
  'SETUID',
  'SETGID',
  'SETPCAP',
  'CHOWN',
  'DAC_OVERRIDE',
  'FOWNER',
  'KILL',
];

let chosen: OtherUser | undefined;

/** Throws an environment error if root can use neither a user namespace nor setuid. */
export const otherUser = (): OtherUser => (chosen ??= choose());

/** Tries the methods in order: a user namespace, nothing if the caller is not root, and setuid. */
function choose(): OtherUser {
  if (failureOf(['unshare', '--mount', ...userNamespaceFlags, ...inNamespace]) === undefined)
    return { method: 'namespace', prefix: inNamespace };
  if (process.getuid?.() !== 0) return { method: 'none', prefix: [] };
  const missing = neededForSetuid.filter((name) => !hasCapability(name));
  const failure =
    missing.length > 0
      ? `root lacks ${missing.map((name) => `CAP_${name}`).join(', ')}`
      : failureOf(withSetuid);
  if (failure === undefined) return { method: 'setuid', prefix: withSetuid };
  throw environmentError(
    `PostgreSQL refuses to run as root, and dsp can neither create a user namespace nor change to another user (${failure})`,
    'run dsp as another user, for example with docker run --user',
  );
}

/**
 * Tests a command prefix by running `true` with it. Returns the error, or undefined if it works.
 */
function failureOf([file, ...args]: readonly string[]): string | undefined {
  const { exitCode, cause, stderr } = runSync(file!, [...args, 'true']);
  return exitCode === 0 ? undefined : cause === undefined ? stderr.trim() : messageOf(cause);
}

/** Makes the other user the owner of a data folder, if that user is a real one. */
export function giveToOtherUser(folder: string): void {
  if (otherUser().method === 'setuid') setOwner(folder, otherUserId, otherUserId);
}

/** Undoes `giveToOtherUser`. */
export function takeFromOtherUser(folder: string): void {
  if (otherUser().method === 'setuid') setOwner(folder, process.getuid!(), process.getgid!());
}

function setOwner(folder: string, uid: number, gid: number): void {
  lchownSync(folder, uid, gid);
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) setOwner(path, uid, gid);
    else lchownSync(path, uid, gid);
  }
}
