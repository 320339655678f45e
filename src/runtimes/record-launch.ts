/** Records what a server is started from, for bug reports. It reads files, and runs nothing. */
import { createHash } from 'node:crypto';
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { machine, release, type } from 'node:os';
import { basename, resolve } from 'node:path';
import { programPathOf } from '../core/host/program-state.ts';
import type { NodeId } from '../core/model/ids.ts';
import { roleAt } from '../core/model/roles.ts';
import { redactServerCommand } from '../redaction/server-command.ts';
import { redactor } from '../redaction/current.ts';
import type { ClusterSpec, Version } from '../core/seams/runtime.ts';
import { appendLaunch, readLaunches } from '../store/launches.ts';
import type { LaunchSpec, NodePlacement } from './launch-spec.ts';

interface Start extends LaunchSpec {
  readonly version: Version | undefined;
  /** Only for a container. */
  readonly image?: string;
  readonly imageId?: string;
  readonly dataFolder?: string;
  /** Only for a process, whose folders differ from run to run. */
  readonly folders?: Pick<NodePlacement, 'dataFolder' | 'temporaryFolder' | 'listenHost'>;
}

/** Only the first start of each version is recorded. */
export function recordLaunch(spec: ClusterSpec, node: NodeId, start: Start): void {
  const { image, imageId, folders, environment } = start;
  const isNext = start.version === 'next';
  if (readLaunches(spec.runFolder, node).some((each) => each.isNext === isNext)) return;
  const role = roleAt(spec, node);
  const command = start.command ?? start.container.command ?? [];
  const withoutFolders = (word: string): string =>
    folders
      ? word.replaceAll(folders.dataFolder, '$DATA').replaceAll(folders.temporaryFolder, '$TMPDIR')
      : word;
  // An upgrade comes under load, where hashing a large file would delay the clients.
  const files = folders && !isNext ? programFiles(command, environment, role.workingFolder) : [];
  appendLaunch(spec.runFolder, node, {
    isNext,
    version: isNext ? undefined : role.version,
    image,
    commit: process.env['GITHUB_SHA'] ?? process.env['CI_COMMIT_SHA'],
    digests: Object.fromEntries([
      ...files.flatMap(digestEntries),
      ...(imageId && !isNext ? [['image', imageId.replace('sha256:', '')]] : []),
    ]),
    command: redactServerCommand(command.map(withoutFolders)),
    environment: Object.fromEntries(
      Object.entries(environment).map(([name, value]) =>
        shownVariable(name, value === folders?.listenHost ? '$HOST' : withoutFolders(value)),
      ),
    ),
    listenHost: folders?.listenHost,
    workingFolder: folders && resolve(role.workingFolder ?? '.'),
    temporaryFiles:
      start.temporaryFiles &&
      Object.fromEntries(
        Object.entries(start.temporaryFiles).map(([name, text]) => [
          name,
          redactor().text(withoutFolders(text)),
        ]),
      ),
    dataFolder: start.dataFolder,
    replacesEntrypoint: image === undefined ? undefined : start.command !== undefined,
    host: `${type()} ${release()} ${machine()}`,
  });
}

/**
 * An environment may have secrets under any name, so only numbers, switches and paths in the node's
 * folders are kept.
 */
function shownVariable(name: string, value: string): [string, string] {
  const { names } = redactor();
  if (/^\$(?:DATA|TMPDIR)(?:\/[\w.-]*)*$/.test(value)) return [name, redactor().knownValues(value)];
  const isSecret = names.isSecretVariable(name) || names.secrecyOf(name) !== undefined;
  const isSetting = /^(\d{1,5}|true|false|yes|no|on|off|\$HOST|)$/i.test(value);
  return [name, isSetting && !isSecret ? value : '…'];
}

const scriptsMax = 3;
/** The digest of one of these says nothing about the system under test. */
const interpreters = /^((ba|da)?sh|env|node|java|ruby|python[\d.]*|npm|npx|setpriv|runuser)$/;

/** The executable, and the scripts and archives among its arguments. */
function programFiles(
  [program = '', ...words]: readonly string[],
  environment: LaunchSpec['environment'],
  workingFolder = '.',
): string[] {
  const scripts = words
    .flatMap((word) => word.split(':'))
    .filter((word) => /^\S+\.(jar|[cm]?[jt]s|py|rb)$/.test(word))
    .slice(0, scriptsMax)
    .map((word) => resolve(workingFolder, word));
  if (interpreters.test(basename(program))) return scripts;
  const searched = environment['PATH'] ?? process.env['PATH'] ?? '';
  const executable = programPathOf(program, searched, workingFolder);
  return executable === undefined ? scripts : [executable, ...scripts];
}

const hashedBytesMax = 2 ** 28;
/** All nodes of a role, and all runs of a worker, start the same files. */
const digests = new Map<string, string>();

/** Empty for a file that is too large or cannot be read. */
function digestEntries(path: string): [name: string, digest: string][] {
  try {
    const stats = statSync(path);
    if (!stats.isFile() || stats.size > hashedBytesMax) return [];
    const key = `${path} ${stats.size} ${stats.ctimeMs}`;
    if (!digests.has(key)) digests.set(key, sha256Of(path));
    return [[basename(path), digests.get(key)!]];
  } catch {
    return [];
  }
}

function sha256Of(path: string): string {
  const hash = createHash('sha256');
  const chunk = Buffer.allocUnsafe(2 ** 20);
  const file = openSync(path, 'r');
  try {
    for (let size; (size = readSync(file, chunk)) > 0;) hash.update(chunk.subarray(0, size));
  } finally {
    closeSync(file);
  }
  return hash.digest('hex');
}
