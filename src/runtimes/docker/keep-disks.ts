/** Saves the folders of a node's container for `--keep`, each as an archive. */
import { createWriteStream, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { fields } from '../../core/data/fields.ts';
import { volumeNameOf } from '../disks/further-volumes.ts';
import type { DockerContainer } from './daemon.ts';

/** `volumes` are the paths of those that the data folder does not include. */
export async function keepContainerDisk(
  container: DockerContainer,
  folder: string,
  dataFolder: string,
  volumes: readonly string[],
): Promise<void> {
  const save = async (path: string, name: string): Promise<void> =>
    pipeline(await container.getArchive({ path }), createWriteStream(join(folder, name)));
  await save(dataFolder, 'data.tar');
  for (const path of volumes) {
    mkdirSync(join(folder, 'volumes'), { recursive: true });
    await save(path, join('volumes', `${volumeNameOf(path)}.tar`)).catch((error: unknown) => {
      // Without disk faults it is not mounted, and the server may never have created it.
      if (fields(error)['statusCode'] !== 404) throw error;
    });
  }
}
