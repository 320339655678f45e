/** A user's project with the server of `test/fixtures/assertions`. */
import { cpSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { publicImages } from '../../src/runtimes/docker/images.ts';
import { imagesForTests } from './docker.ts';
import { type OwnProject, ownProject } from './own-project.ts';

export interface LedgerProject extends OwnProject {
  /** `command` is split at its spaces. */
  run(command: string): ReturnType<OwnProject['dsp']>;
  /** The text of the newest file that matches. */
  read(pattern: string): string;
}

export const serviceImage = imagesForTests['base'] ?? publicImages.base;

const images = Object.entries(imagesForTests)
  .filter(([name]) => name === 'base' || name === 'toxiproxy')
  .map(([name, image]) => `--image=${name}=${image}`);

export async function ledgerProject(): Promise<LedgerProject> {
  const project = await ownProject([]);
  const { folder } = project;
  cpSync(join(import.meta.dirname, '../fixtures/assertions'), folder, { recursive: true });
  project.write('package.json', '{"type":"module"}');
  return {
    ...project,
    run: (command) =>
      project.dsp(...command.split(' '), ...(command.includes('docker') ? images : [])),
    read: (pattern) => readFileSync(globSync(join(folder, pattern)).toSorted().at(-1)!, 'utf8'),
  };
}
