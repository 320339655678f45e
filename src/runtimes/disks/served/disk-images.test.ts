import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { seededRandom } from '../../../core/random.ts';
import type { FileInode } from '../model/inodes.ts';
import { crashImagePath, type DiskImage, DiskImages, type ImageFile } from './disk-images.ts';
import { chunkBytes } from './file-store.ts';
import { importFiles, storeName } from './host-files.ts';
import { readCrashImage, replaceContent } from './images/plain-folder.ts';
import { dataOf, readImage, restoreImage } from './restore-image.ts';
import { Volume } from './volume.ts';

/** A disk with the empty file `log`, and whatever `fill` writes. */
function setUp(bytesMax?: number, fill?: (folder: string) => void) {
  const scratch = mkdtempSync(join(tmpdir(), 'dsp-images-'));
  const data = join(scratch, 'data');
  const folder = join(scratch, 'images');
  const volume = new Volume(join(data, storeName));
  onTestFinished(() => {
    volume.store.keepOnly(new Set());
    rmSync(scratch, { recursive: true });
  });
  mkdirSync(data);
  writeFileSync(join(data, 'log'), '');
  fill?.(data);
  importFiles(volume, data);
  const { root } = volume.disk.tree;
  const images = new DiskImages(volume.store, folder, bytesMax);
  return {
    folder,
    log: (root.entries.get('log') as FileInode).content(),
    save: (timeNs: number) => images.save(root, timeNs),
    saveCrash: (state: string, id: number) => images.saveCrash(volume.disk.tree, state, id),
    restoreCrash(id: number): string {
      mkdirSync(join(scratch, 'plain'), { recursive: true });
      replaceContent(join(scratch, 'plain'), readCrashImage(crashImagePath(folder, id)));
      return join(scratch, 'plain');
    },
    restore: (timeNs: number): string => {
      const path = join(scratch, String(timeNs));
      restoreImage(readImage(folder, timeNs) as DiskImage, path);
      return path;
    },
  };
}

test('each image has the content of its time, whatever was written or truncated later', () => {
  const { log, save, restore } = setUp();
  const random = seededRandom('images');
  const contents = Array.from({ length: 40 }, (_, time) => {
    for (let change = 0; change < 3; change++) {
      const position = random.integer(0, 4 * chunkBytes);
      if (random.chance(0.4)) log.resize(position);
      else log.write(position, Buffer.alloc(random.integer(1, chunkBytes), random.integer(0, 3)));
    }
    save(time);
    return log.content();
  });
  for (const [time, content] of contents.entries())
    expect(readFileSync(join(restore(time), 'log')).equals(content)).toBe(true);
});

test('holes, zeros and unchanged data take no space', () => {
  const { log, save, restore, folder } = setUp();
  log.write(0, Buffer.alloc(10 * chunkBytes).fill(1, 0, 10));
  log.resize(2 ** 31);
  for (const time of [1, 2, 3]) save(time);
  expect(statSync((readImage(folder, 3) as DiskImage).pool).size).toBe(chunkBytes);
  const { size, blocks } = statSync(join(restore(3), 'log'));
  expect(size).toBe(2 ** 31);
  expect(blocks * 512).toBeLessThan(4 * chunkBytes);
});

test('says why an image is too large or too old', () => {
  const { log, save, folder } = setUp(100_000);
  for (let time = 1; time <= 8; time++) {
    log.write(0, Buffer.alloc(time < 8 ? 90_000 : 200_000, time));
    save(time);
  }
  expect(readImage(folder, 1)).toEqual({ why: 'later crashes needed its space' });
  expect(readImage(folder, 7)).toMatchObject({ dataBytes: 90_000 });
  expect(readImage(folder, 8)).toEqual({ why: 'it had more than 0.1 MB of data' });
});

test("reads a crash image's data in one piece, although its newest pages are saved apart", () => {
  const { log, saveCrash, folder } = setUp();
  log.append(Buffer.alloc(chunkBytes + 10, 1));
  log.sync();
  log.write(4090, Buffer.alloc(3, 2));
  saveCrash('all-kept', 0);
  const image = readCrashImage(crashImagePath(folder, 0));
  const parts = [...dataOf(image, image.entries[0] as ImageFile)];
  expect(parts.map((part) => part.equals(log.content()))).toEqual([true]);
});

test('a crash image keeps the times of folders', () => {
  const disk = setUp(undefined, (data) => {
    mkdirSync(join(data, 'snapshot'));
    writeFileSync(join(data, 'snapshot/state'), '');
    utimesSync(join(data, 'snapshot'), 1000, 1000);
  });
  disk.saveCrash('all-kept', 0);
  expect(statSync(join(disk.restoreCrash(0), 'snapshot')).mtimeMs).toBe(1_000_000);
});

test('a crash image has what its state leaves, however the disk changes later', () => {
  const disk = setUp(100_000, (data) => writeFileSync(join(data, 'key'), '', { mode: 0o600 }));
  disk.log.append(Buffer.from('synced'));
  disk.log.sync();
  disk.log.append(Buffer.from('new'));
  const expected = { 'data-lost': 'synced', zeros: 'synced\0\0\0', 'all-kept': 'syncednew' };
  for (const [id, state] of Object.keys(expected).entries())
    expect(disk.saveCrash(state, id)).toMatchObject({ state });
  for (let round = 1; round <= 20; round++) {
    disk.log.write(0, Buffer.alloc(chunkBytes, round));
    disk.save(round);
  }
  for (const [id, content] of Object.values(expected).entries())
    expect(readFileSync(join(disk.restoreCrash(id), 'log'), 'utf8')).toBe(content);
  expect(statSync(join(disk.restoreCrash(0), 'key')).mode & 0o777).toBe(0o600);
});

test('a disk that is too large has no crash image', () => {
  const disk = setUp(1000);
  disk.log.append(Buffer.alloc(2000, 1));
  expect(disk.saveCrash('all-kept', 0)).toContain('more than');
});
