/**
 * The `dsp doctor` check of the results disk: that it is writable, its sync time and its free
 * space.
 */
import { existsSync } from 'node:fs';
import { mkdtempDisposable, open, statfs } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { trueTimeNow, nsPerMs } from '../../core/time.ts';
import type { DoctorProbe } from './probe.ts';

const roomBytesMin = 2 ** 30;
const syncs = 10;

export const probeDisk: DoctorProbe = async ({ outFolder }) => {
  const folder = existingParent(resolve(outFolder));
  const syncMs = await syncTime(folder).catch(() => undefined);
  if (syncMs === undefined)
    return {
      status: 'fail',
      description: `${folder} cannot be written`,
      remedy: 'choose another folder with --out',
    };
  const { bavail: freeBlocks, bsize: blockBytes } = await statfs(folder);
  const freeBytes = freeBlocks * blockBytes;
  const gigabytes = (freeBytes / 2 ** 30).toFixed(1);
  const description = `${gigabytes} GiB free in ${folder}, a sync takes ${syncMs.toFixed(1)} ms`;
  return freeBytes < roomBytesMin
    ? {
        status: 'warn',
        description,
        remedy: 'long runs may need more: choose another folder with --out',
      }
    : { status: 'ok', description };
};

/** The results folder may not exist yet, so its closest existing parent is used. */
function existingParent(folder: string): string {
  return existsSync(folder) ? folder : existingParent(dirname(folder));
}

/** Milliseconds for one write with fsync, as a node's write-ahead log does it. */
async function syncTime(folder: string): Promise<number> {
  await using scratch = await mkdtempDisposable(join(folder, '.dsp-doctor-'));
  await using file = await open(join(scratch.path, 'sync'), 'w');
  const startNs = trueTimeNow();
  for (let i = 0; i < syncs; i++) {
    await file.write('x');
    await file.sync();
  }
  return (trueTimeNow() - startNs) / nsPerMs / syncs;
}
