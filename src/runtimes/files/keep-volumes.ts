/** Saves the volumes of processes for `--keep`, unless they are on the nodes' disks anyway. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { volumeNameOf } from '../disks/further-volumes.ts';
import { nodeFolder } from '../nodes.ts';
import type { Layout } from './layout.ts';

export async function keepVolumes({ stores, binds }: Layout, runFolder: string): Promise<void> {
  const volumes = new Set(stores.filter(({ copyOf }) => !copyOf).map(({ path }) => path));
  for (const [node, ofNode] of binds)
    for (const { from, to } of ofNode.filter((bind) => volumes.has(bind.from))) {
      const folder = join(nodeFolder(runFolder, node), 'volumes');
      mkdirSync(folder, { recursive: true });
      // A file that cannot be read must not cost the run its verdict.
      await execa('cp', ['--archive', '-T', from, join(folder, volumeNameOf(to))], {
        stdin: 'ignore',
        reject: false,
      });
    }
}
