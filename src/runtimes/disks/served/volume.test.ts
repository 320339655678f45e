import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { seededRandom } from '../../../core/random.ts';
import type { FileInode } from '../model/inodes.ts';
import { allocateFile, resizeFile, writeFile } from './file-changes.ts';
import { Volume } from './volume.ts';

function volumeWithFile(): {
  volume: Volume;
  inode: FileInode;
  write: (start: number, text: string) => void;
  letterAt: (start: number) => string;
} {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-volume-'));
  const volume = new Volume(folder);
  const { tree } = volume.disk;
  const inode = tree.newFile(0, 0o644);
  volume.change(0, { folder: tree.root, name: 'file', inode });
  onTestFinished(() => {
    volume.store.remove(inode.number);
    rmSync(folder, { recursive: true });
  });
  return {
    volume,
    inode,
    write: (start, text) =>
      writeFile(volume, inode, { start, bytes: Buffer.from(text), isMapped: false }),
    letterAt: (start) => Buffer.from(inode.content().slice(start, 1)).toString(),
  };
}

test('a sparse file of a terabyte is punched, truncated and restored without its holes', () => {
  const { volume, inode, write, letterAt } = volumeWithFile();
  const size = 2 ** 40;
  write(size / 4, 'a');
  write(size - 1, 'b');
  volume.settle();
  allocateFile(volume, inode, { start: 0, end: size / 2, kind: 'punch-hole', keepsSize: true });
  expect(letterAt(size / 4)).toBe('\0');
  resizeFile(volume, inode, 0);
  volume.losePower(seededRandom(1), 'names-lost');
  expect([inode.size, letterAt(size / 4), letterAt(size - 1)]).toEqual([size, 'a', 'b']);
  expect(statSync(volume.store.pathOf(inode.number)).blocks).toBeLessThan(10_000);
});

test('a page that is overwritten without a sync does not keep all its versions', () => {
  const { volume, inode, write, letterAt } = volumeWithFile();
  write(0, 'o');
  volume.settle();
  for (let round = 0; round < 1000; round++) write(0, String(round % 10));
  expect(volume.contentOf(inode).unsynced.writes.length).toBeLessThan(200);
  volume.losePower(seededRandom(1), 'data-lost');
  expect(letterAt(0)).toBe('o');
});

test('a sync of a range leaves the other pages unsynced', () => {
  const { volume, inode, write, letterAt } = volumeWithFile();
  write(0, 'o');
  volume.settle();
  write(0, 'a');
  write(9000, 'b');
  volume.syncFile(inode, true, [9000, 9001]);
  volume.losePower(seededRandom(1), 'all-lost');
  expect([letterAt(0), letterAt(9000)]).toEqual(['o', 'b']);
});
