/** Creates the volumes that several containers of a run share. */
import { Readable } from 'node:stream';
import { environmentError } from '../../core/errors.ts';
import type { SharedVolume } from '../../core/seams/role.ts';
import { daemonMessage } from './daemon.ts';
import { type DockerRun, dockerName } from './docker-run.ts';
import { label } from './labels.ts';

type ByMountPoint<T> = Readonly<Record<string, T>>;

/** Returns a function that creates the volumes for a container of `image` and gives its mounts. */
export function sharedVolumesFor(
  run: DockerRun,
): (volumes: ByMountPoint<SharedVolume>, image: string) => Promise<ByMountPoint<string>> {
  // Docker's name for each volume, by its name in the configuration.
  const names = new Map<string, string>();
  // The preparations that have begun. An empty volume is prepared once, and any other once for each
  // image and mount point that may fill it.
  const prepared = new Map<string, Promise<void>>();
  // One at a time, so that no node starts on a volume that Docker is still filling for another.
  let lastPreparation = Promise.resolve();
  return async (volumes, image) => {
    const mounts: Record<string, string> = {};
    for (const [target, volume] of Object.entries(volumes)) {
      const name = names.get(volume.name) ?? dockerName(run.runId, `_shared-${names.size}`);
      names.set(volume.name, name);
      const key = volume.isEmpty ? name : `${name} ${image} ${target}`;
      if (!prepared.has(key)) {
        lastPreparation = lastPreparation.then(() => prepare(run, volume, name, image, target));
        prepared.set(key, lastPreparation);
      }
      await prepared.get(key);
      // `nocopy` keeps Docker from filling the volume again when the node's container is created.
      mounts[`${target}:nocopy${volume.readOnly ? ',ro' : ''}`] = name;
    }
    return mounts;
  };
}

/**
 * Creates the volume, and a container that mounts it and never runs. That makes Docker give an
 * empty volume the files and the owner of the image's folder. A volume that must stay empty is
 * mounted at a path that no image has.
 */
async function prepare(
  { docker, labels }: DockerRun,
  volume: SharedVolume,
  name: string,
  image: string,
  target: string,
): Promise<void> {
  const Labels = { ...labels, [label.role]: `volume ${volume.name}` };
  const Binds = [`${name}:${volume.isEmpty ? '/dsp-empty' : target}`];
  try {
    await docker.createVolume({ Name: name, Labels });
    const settings = { name, Image: image, Entrypoint: ['true'], Labels };
    const container = await docker.createContainer({
      ...settings,
      HostConfig: { Binds, NetworkMode: 'none' },
    });
    if (volume.isEmpty) {
      // Make it writable for all, because the containers may have different users.
      const archive = (await import('tar-stream')).pack();
      archive.entry({ name: 'dsp-empty', type: 'directory', mode: 0o777 });
      archive.finalize();
      await container.putArchive(Readable.from(archive), { path: '/' });
    }
    await container.remove({ v: true });
  } catch (cause) {
    throw environmentError(
      `cannot create the volume ${volume.name}: ${daemonMessage(cause)}`,
      undefined,
      cause,
    );
  }
}
