/**
 * Writable copies of this host's files for containers: one of each source in a run, common to all
 * nodes that mount it. A folder becomes a volume, because a user could not remove what root has
 * created in a folder of the host. A volume cannot be a single file, so that is copied on the host.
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
import { daemonSaid } from './daemon.ts';
import { type DockerRun, nameOf } from './docker-run.ts';
import { label } from './labels.ts';

type ByMountPoint = Readonly<Record<string, string>>;

/** The result turns paths of this host into their copies. `image` is any that the daemon has. */
export function copiesFor(
  run: DockerRun,
): (sources: ByMountPoint, image: string) => Promise<ByMountPoint> {
  const copies = new Map<string, Promise<string>>();
  const create = async (source: string, name: string, image: string): Promise<string> => {
    try {
      return fs.statSync(source).isDirectory()
        ? await volumeWith(run, source, nameOf(run.runId, name), image)
        : fileWith(run, source, name);
    } catch (cause) {
      if (cause instanceof DspError) throw cause;
      const message = `cannot copy ${source} for a container: ${daemonSaid(cause)}`;
      throw environmentError(message, 'a read-only mount (:ro) needs no copy', cause);
    }
  };
  return async (sources, image) => {
    const mounts: Record<string, string> = {};
    for (const [target, given] of Object.entries(sources)) {
      const source = realPath(resolve(given));
      if (!copies.has(source)) copies.set(source, create(source, `_copy-${copies.size}`, image));
      mounts[target] = await copies.get(source)!;
    }
    return mounts;
  };
}

/** The run's folder is one that a daemon in a virtual machine can reach. */
function fileWith({ spec }: DockerRun, source: string, name: string): string {
  const folder = copiesFolder(spec.runFolder);
  fs.mkdirSync(folder, { recursive: true, mode: 0o700 });
  const copy = join(folder, name);
  copyFiles(source, copy);
  const { uid, gid } = fs.statSync(source);
  if (process.getuid?.() === 0) fs.chownSync(copy, uid, gid);
  return copy;
}

async function volumeWith(
  { docker, labels, spec }: DockerRun,
  source: string,
  name: string,
  image: string,
): Promise<string> {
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
  await Promise.all([
    container.putArchive(Readable.from(archive), { path: '/' }),
    fill(archive, source, entries).catch((error: unknown) => {
      // The daemon locks the container until the upload ends.
      archive.push(null);
      throw error;
    }),
  ]);
  await container.remove({ v: true });
  return name;
}

const mountPoint = 'dsp-copy';

async function fill(archive: Pack, source: string, entries: readonly Entry[]): Promise<void> {
  for (const { name, stats } of entries) {
    const { uid, gid, mtime, size } = stats;
    // Docker Desktop lets every user of a container use a bind mount as its owner.
    const mode = process.platform === 'linux' ? stats.mode : ((stats.mode >> 6) & 7) * 0o111;
    const header = { name: join(mountPoint, name), mode, uid, gid, mtime };
    const path = join(source, name);
    if (stats.isDirectory()) archive.entry({ ...header, type: 'directory' });
    else if (stats.isSymbolicLink())
      archive.entry({ ...header, type: 'symlink', linkname: fs.readlinkSync(path) });
    else await pipeline(bytesOf(path, size), archive.entry({ ...header, size }));
  }
  archive.finalize();
}

/** No more than the header has announced, because a log may have grown since. */
const bytesOf = (path: string, size: number): Readable =>
  size === 0 ? Readable.from([]) : fs.createReadStream(path, { end: size - 1 });
