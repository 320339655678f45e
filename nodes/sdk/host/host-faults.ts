/**
 * The faults of the host that a node runs on. The controller writes them into a file, and the
 * node's Env reads them there. So they can be set while a node is dead or frozen, and they survive
 * a restart.
 *
 * The file has one line of JSON for each change, and the last one counts. It only grows, so its
 * size shows whether there is anything new.
 */
import { appendFileSync, fstatSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DiskErrors, DiskHits } from '../../../src/core/seams/host-faults.ts';
import type { ClockState } from '../node-clock.ts';

export interface HostFaults {
  readonly clock: ClockState;
  /** Every sync takes this long or longer. */
  readonly syncMs: number;
  /** Nothing can be appended to files. */
  readonly isFull: boolean;
  /** `number` distinguishes errors from later ones of the same kind. */
  readonly errors: (DiskErrors & { readonly number: number }) | null;
}

/** The folder layout of a host with faults. */
export const hostFolders = (folder: string) => ({
  faults: join(folder, 'faults.jsonl'),
  files: join(folder, 'files'),
  /** Every change and sync of the files; see `disk-journal.ts`. */
  journal: join(folder, 'journal.jsonl'),
  /** A line for each operation that a fault of the disk affected: `error`, `full` or `slow`. */
  hits: join(folder, 'hits.txt'),
});

/** Takes effect at the node's next use of its clocks or disk. */
export const writeFaults = (path: string, faults: HostFaults): void =>
  appendFileSync(path, `${JSON.stringify(faults)}\n`);

/** The current faults. A line without an end is still being written. */
export const readFaults = (path: string): HostFaults =>
  JSON.parse(readFileSync(path, 'utf8').split('\n').at(-2)!) as HostFaults;

export const writeHit = (path: string, fault: keyof DiskHits): void =>
  appendFileSync(path, `${fault}\n`);

/** All hits of the run. */
export function readHits(path: string): DiskHits {
  const lines = readFileSync(path, 'utf8').split('\n');
  const count = (fault: keyof DiskHits) => lines.filter((line) => line === fault).length;
  return { error: count('error'), full: count('full'), slow: count('slow') };
}

/** How long the faults are cached before the file is checked again. */
const freshMs = 1;

/** Returns a function that reads the current faults. */
export function faultsIn(path: string): () => HostFaults {
  const file = openSync(path, 'r');
  let faults: HostFaults | undefined;
  let size = 0;
  let checkedMs = 0;
  return () => {
    const nowMs = performance.now();
    if (faults !== undefined && nowMs - checkedMs < freshMs) return faults;
    checkedMs = nowMs;
    const sizeNow = fstatSync(file).size;
    if (faults !== undefined && sizeNow === size) return faults;
    size = sizeNow;
    return (faults = readFaults(path));
  };
}
