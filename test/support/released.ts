/** Run folders that released versions recorded, unpacked for a test. */
import { globSync, readdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';

const archives = fileURLToPath(new URL('../fixtures/released', import.meta.url));
const ending = '.tar.gz';

/** The commits whose runs there are. */
export const releases: readonly string[] = readdirSync(archives)
  .filter((name) => name.endsWith(ending))
  .map((name) => name.slice(0, -ending.length));

/** Unpacks them into `folder`, a folder for each release. */
export async function unpackReleased(folder: string, wanted = releases): Promise<void> {
  for (const release of wanted)
    await execa('tar', ['-xzf', `${archives}/${release}${ending}`, '-C', folder]);
}

/** The folders of a release's runs, by their place in `folder`. */
export const runsOf = (folder: string, release: string): readonly string[] =>
  globSync(`${folder}/${release}/*/plan.json`).map(dirname).toSorted();
