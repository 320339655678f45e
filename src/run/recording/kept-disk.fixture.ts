/** Keeps a disk with the files of a test, as a failed run does. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { redactionScope, redactor } from '../../redaction/current.ts';
import { type DiskImage, DiskImages } from '../../runtimes/disks/served/disk-images.ts';
import { importFiles, storeName } from '../../runtimes/disks/served/host-files.ts';
import { readImage } from '../../runtimes/disks/served/restore-image.ts';
import { Volume } from '../../runtimes/disks/served/volume.ts';
import { type KeptFiles, keptFilesOf, writeKeptFiles } from './kept-files.ts';

/** The only secret that the run knows. */
export const knownSecret = 'hT7q2LmX9w';

export interface TestDisk {
  readonly scratch: string;
  /** The data folder of the run, and its copy in the results. */
  readonly data: string;
  readonly kept: string;
  readonly files: KeptFiles;
}

export function keepDisk(fill: (data: string) => void, keepsAll = false): TestDisk {
  const scratch = realpathSync(mkdtempSync(join(tmpdir(), 'dsp-kept-')));
  const data = join(scratch, 'data');
  const volume = new Volume(join(data, storeName));
  const scope = redactionScope();
  onTestFinished(() => {
    scope[Symbol.dispose]();
    volume.store.keepOnly(new Set());
    rmSync(scratch, { recursive: true });
  });
  redactor().addSecret(knownSecret);
  mkdirSync(data);
  fill(data);
  importFiles(volume, data);
  new DiskImages(volume.store, join(scratch, 'images')).save(volume.disk.tree.root, 1);
  const files = keptFilesOf(readImage(join(scratch, 'images'), 1) as DiskImage, keepsAll);
  const kept = join(scratch, 'n1');
  writeKeptFiles(files, kept);
  return { scratch, data, kept, files };
}
