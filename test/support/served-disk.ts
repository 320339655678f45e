/** Served disks in tests. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  startDiskProcess,
  type DiskProcess,
} from '../../src/runtimes/disks/served/disk-process.ts';
import { noServedDisks } from '../../src/runtimes/disks/served/no-disks.ts';
import { isAvailable } from './needs.ts';

const whyNot = process.getuid?.() === 0 ? await noServedDisks() : 'only root can look into them';

export const canServeDisks = (): boolean => isAvailable('disks', whyNot);

export interface DiskForTests extends AsyncDisposable {
  readonly disk: DiskProcess['disk'];
  /** The process that serves it. */
  readonly pid: number;
  /** What comes before a command that shall see the mounted disk at `below`. */
  readonly prefix: readonly string[];
  /** Where the mounted disk is seen from here. */
  readonly inside: string;
  /** The folder that the disk is mounted over, as it is seen from here. */
  readonly below: string;
}

export async function mountedDisk(
  seed: string,
  { watchesReads = false } = {},
): Promise<DiskForTests> {
  const below = mkdtempSync(join(tmpdir(), 'dsp-disk-'));
  const { disk, pid, prefix } = startDiskProcess(below, seed);
  if (watchesReads) await disk.watchReads();
  await disk.open();
  return {
    disk,
    pid,
    prefix,
    inside: `/proc/${pid}/root${below}`,
    below,
    async [Symbol.asyncDispose]() {
      process.kill(-pid, 'SIGKILL');
      rmSync(below, { recursive: true, force: true });
    },
  };
}
