import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { fileDamages, type KindDamage } from '../../../../core/faults/disk-damage.ts';
import { seededRandom } from '../../../../core/random.ts';
import { resizeFile, writeFile } from '../file-changes.ts';
import { Volume } from '../volume.ts';
import { DiskCopy } from './disk-copy.ts';
import { damageKind, fileKindsOn } from './file-kinds.ts';

/** A preallocated log with a record in each of 10 sectors, a small file, and one of zeros. */
function disk() {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-kinds-'));
  const volume = new Volume(folder);
  onTestFinished(() => {
    volume.store.keepOnly(new Set());
    rmSync(folder, { recursive: true });
  });
  const { tree } = volume.disk;
  function create(name: string, size: number, records: readonly string[]): void {
    const inode = tree.newFile(0, 0o644);
    volume.change(0, { folder: tree.root, name, inode });
    resizeFile(volume, inode, size);
    volume.syncFile(inode, false);
    for (const [index, record] of records.entries()) {
      writeFile(volume, inode, { start: index * 512, bytes: Buffer.from(record), isMapped: false });
      volume.syncFile(inode, false);
    }
  }
  create(
    '7.log',
    200_000,
    Array.from({ length: 10 }, (_, index) => `key${index}`),
  );
  create('vote', 0, ['n1']);
  create('spare', 200_000, []);
  const contents = (): Record<string, string> =>
    Object.fromEntries(
      tree
        .files()
        .entries()
        .map(([path, file]) => [path, Buffer.from(file.content()).toString()]),
    );
  return { volume, create, contents };
}

const flip: KindDamage = {
  name: 'flipped-bit',
  pattern: '*.log',
  prefersNewest: true,
  needsSettledData: true,
  keys: [],
};

test('the kinds of files are measured without their zeros', () => {
  expect(fileKindsOn(disk().volume)).toEqual([
    { pattern: '*.log', dataBytes: 5120, hasSettledData: true },
    { pattern: 'vote', dataBytes: 512, hasSettledData: false },
  ]);
});

test('a bit flips in a record, but never in the last two', () => {
  const { volume } = disk();
  for (let seed = 0; seed < 30; seed++) {
    const position = Number(/byte (\d+)/.exec(damageKind(volume, flip, seededRandom(seed))!)![1]);
    expect(position % 512).toBeLessThan(4);
    expect(position).toBeLessThan(8 * 512);
    volume.disk.repair();
  }
  expect(damageKind(volume, { ...flip, pattern: 'vote' }, seededRandom(1))).toBeUndefined();
});

test('a bit flips in the first key that is settled', () => {
  const { volume, contents } = disk();
  const damage = { ...flip, keys: ['absent', 'key9', 'key2'] };
  expect(damageKind(volume, damage, seededRandom(1))).toBe(
    'a flipped bit in key key2 at byte 1027 of 7.log',
  );
  expect(contents()['/7.log']).not.toContain('key2');
});

test.each(fileDamages)('the copy undoes a %s, and what the server did next', (name) => {
  const { volume, create, contents } = disk();
  const before = contents();
  const copy = new DiskCopy(volume);
  damageKind(volume, { ...flip, name }, seededRandom(1));
  expect(contents()).not.toEqual(before);
  create('vote', 0, ['n2']);
  create('broken', 0, ['yes']);
  copy.restore(0);
  volume.losePower(seededRandom(1));
  expect(contents()).toEqual(before);
});
