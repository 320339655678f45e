/**
 * Copies this host's files for containers to mount. Each source is copied once per run, and shared
 * by all nodes that mount it.
 *
 * A folder is copied into a volume, because the user could not remove files that root creates in a
 * host folder. A volume cannot be a single file, so a file is copied on the host. If the daemon
 * cannot see the host's files, the file is put into a volume and mounted by its path on the
 * daemon's host.
 */
import * as fs from 'node:fs';
import { join, resolve } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { Pack } from 'tar-stream';
import { DspError, environmentError } from '../../core/errors.ts';
import { realPath } from '../../core/host/paths.ts';
import { copyFiles, entriesOf, type Entry, resultsAround } from '../files/copy.ts';
import { copiesFolder } from '../leftovers/disks.ts';
import { daemonMessage, isPodman } from './daemon.ts';
import { type DaemonTraits, type DockerRun, dockerName } from './docker-run.ts';
import { label } from './labels.ts';

type ByMountPoint = Readonly<Record<string, string>>;

/** Maps host paths to mount sources. `image` is any image that the daemon has. */
type Mounter = (sources: ByMountPoint, image: string) => Promise<ByMountPoint>;

/** Returns a mounter whose sources are writable copies of the host's files. */
export const copiesFor = (run: DockerRun): Mounter =>
  oncePerSource('_copy', async (source, name, image) => {
    if (fs.statSync(source).isDirectory()) return copyIntoVolume(run, source, name, image);
    return seesProject(run) ? copyFileOnHost(run, source, name) : upload(run, source, name, image);
  });

/** Uses the originals if the daemon can see them. The caller must mount them read-only. */
export const readOnlyFilesFor = (run: DockerRun): Mounter =>
  seesProject(run)
    ? async (sources) => sources
    : oncePerSource('_upload', (source, name, image) => upload(run, source, name, image));

/**
 * Whether the daemon can mount the project's files directly. `sharesFiles` was tested only in the
 * results folder, and a remote daemon may have that mounted but different files at all other paths.
 * So a shared loopback, the sign of a local daemon, is required too.
 */
const seesProject = ({ daemon }: DockerRun): boolean => daemon.sharesFiles && daemon.sharesLoopback;

/**
 * Builds a mounter that calls `copy` once for each real path, with a unique name that starts with
 * `prefix`.
 */
function oncePerSource(
  prefix: string,
  copy: (source: string, name: string, image: string) => Promise<string>,
): Mounter {
  const copies = new Map<string, Promise<string>>();
  const create = async (source: string, image: string): Promise<string> => {
    try {
      return await copy(source, `${prefix}-${copies.size}`, image);
    } catch (cause) {
      if (cause instanceof DspError) throw cause;
      const message = `cannot copy ${source} for a container: ${daemonMessage(cause)}`;
      const hint = 'a read-only mount (:ro) needs no copy if the daemon can see this folder';
      throw environmentError(message, hint, cause);
    }
  };
  return async (sources, image) => {
    const mounts: Record<string, string> = {};
    for (const [target, path] of Object.entries(sources)) {
      const source = realPath(resolve(path));
      if (!copies.has(source)) copies.set(source, create(source, image));
      mounts[target] = await copies.get(source)!;
    }
    return mounts;
  };
}

/** Copies a file or folder into a volume, and returns the path of the copy on the daemon's host. */
async function upload(
  run: DockerRun,
  source: string,
  name: string,
  image: string,
): Promise<string> {
  const stats = fs.statSync(source);
  if (!stats.isFile() && !stats.isDirectory()) throw new Error('it is not a file or folder');
  const volume = await copyIntoVolume(run, source, name, image, uploadName);
  const { Mountpoint } = await run.docker.getVolume(volume).inspect();
  return `${Mountpoint}/${uploadName}`;
}

const uploadName = 'upload';

/**
 * Copies a file into the run's folder, which a daemon in a virtual machine can reach, and returns
 * the copy's path.
 */
function copyFileOnHost({ spec }: DockerRun, source: string, name: string): string {
  const folder = copiesFolder(spec.runFolder);
  fs.mkdirSync(folder, { recursive: true, mode: 0o700 });
  const copy = join(folder, name);
  copyFiles(source, copy);
  const { uid, gid } = fs.statSync(source);
  if (process.getuid?.() === 0) fs.chownSync(copy, uid, gid);
  return copy;
}

/** Creates a volume with the source at `path`, and returns its name. */
async function copyIntoVolume(
  { docker, runId, labels, spec, daemon }: DockerRun,
  source: string,
  suffix: string,
  image: string,
  path = '.',
): Promise<string> {
  const name = dockerName(runId, suffix);
  // dsp's own results folder is left out of the copy.
  const entries = entriesOf(source, [resultsAround(spec.runFolder)]);
  const Labels = { ...labels, [label.role]: `copy of ${source}` };
  await docker.createVolume({ Name: name, Labels });
  // Docker writes into a volume only through a container, which does not have to run.
  const container = await docker.createContainer({
    name,
    Image: image,
    Entrypoint: ['true'],
    Labels,
    HostConfig: { Binds: [`${name}:/${mountPoint}`], NetworkMode: 'none' },
  });
  // Imported here, because every run loads this module and few need a copy.
  const archive = (await import('tar-stream')).pack();
  // Podman writes into a volume only if that is the upload's destination. Docker ignores the owner
  // and mode of the destination's own entry, so there the archive is unpacked at the root, with the
  // mount point as a prefix.
  const [destination, prefix] = (await isPodman(docker)) ? [mountPoint, ''] : ['', mountPoint];
  await Promise.all([
    container.putArchive(Readable.from(archive), { path: `/${destination}` }),
    fillArchive(archive, { source, target: join(prefix, path) }, entries, daemon).catch(
      (error: unknown) => {
        // End the upload, because the daemon locks the container until then.
        archive.push(null);
        throw error;
      },
    ),
  ]);
  await container.remove({ v: true });
  return name;
}

const mountPoint = 'dsp-copy';

/**
 * Writes the entries of `source` into the tar archive below `target`, with owners and modes as a
 * bind mount would show them.
 */
async function fillArchive(
  archive: Pack,
  { source, target }: { readonly source: string; readonly target: string },
  entries: readonly Entry[],
  { user, idMax }: DaemonTraits,
): Promise<void> {
  // As in a bind mount, our files belong to `user`. The daemon rejects ids that it cannot map.
  const mapped = (id: number, ours: number | undefined, oursInside: number): number =>
    id === ours || id > idMax ? oursInside : id;
  for (const { name, stats } of entries) {
    const { mtime, size } = stats;
    const uid = mapped(stats.uid, process.getuid?.(), user.uid);
    const gid = mapped(stats.gid, process.getgid?.(), user.gid);
    // Docker Desktop lets every user of a container use a bind mount as its owner. So outside
    // Linux, the owner's permissions are repeated for the group and for others.
    const ownerPermissions = (stats.mode >> 6) & 7;
    const mode = process.platform === 'linux' ? stats.mode : ownerPermissions * 0o111;
    const header = { name: join(target, name), mode, uid, gid, mtime };
    const path = join(source, name);
    if (stats.isDirectory()) archive.entry({ ...header, type: 'directory' });
    else if (stats.isSymbolicLink())
      archive.entry({ ...header, type: 'symlink', linkname: fs.readlinkSync(path) });
    else await pipeline(bytesOf(path, size), archive.entry({ ...header, size }));
  }
  archive.finalize();
}

/** Reads only the size in the tar header, because a file such as a log may have grown since. */
const bytesOf = (path: string, size: number): Readable =>
  size === 0 ? Readable.from([]) : fs.createReadStream(path, { end: size - 1 });
