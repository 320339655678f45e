/** The same steps on a served disk and on a real ext4, with the same expectations. */
import { execFileSync, spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { hasExt4, newExt4 } from '../../../../test/support/ext4.ts';
import { hasProgram } from '../../../../test/support/needs.ts';
import { canServeDisks, mountedDisk } from '../../../../test/support/served-disk.ts';

const block = 4096;

/** Steps on the files of one folder. */
function filesIn(folder: string) {
  const at = (name: string): string => join(folder, name);
  const withFile = (name: string, act: (fd: number) => unknown): void => {
    const fd = fs.openSync(at(name), fs.constants.O_RDWR | fs.constants.O_CREAT);
    try {
      act(fd);
    } finally {
      fs.closeSync(fd);
    }
  };
  return {
    at,
    write: (name: string, start: number, bytes = block) =>
      withFile(name, (fd) => fs.writeSync(fd, Buffer.alloc(bytes, 'x'), 0, bytes, start)),
    resize: (name: string, size: number) => withFile(name, (fd) => fs.ftruncateSync(fd, size)),
    /** The program also syncs the file. */
    fallocate(name: string, start: number, bytes: number, ...flags: string[]) {
      withFile(name, () => {});
      const args = [...flags, '-o', `${start}`, '-l', `${bytes}`, at(name)];
      const { status, stderr } = spawnSync('fallocate', args, {
        env: { ...process.env, LC_ALL: 'C' },
      });
      if (status !== 0) throw new Error(stderr.includes('No space') ? 'ENOSPC' : String(stderr));
    },
    fsync: (name: string) => withFile(name, fs.fsyncSync),
    fdatasync: (name: string) => withFile(name, fs.fdatasyncSync),
    syncFolder: (name = '.') => void execFileSync('sync', [at(name)]),
    syncfs: () => void execFileSync('sync', ['--file-system', folder]),
  };
}

type Files = ReturnType<typeof filesIn>;
type Steps = (files: Files) => unknown;

function prepare(folder: string): Files {
  fs.mkdirSync(folder);
  const files = filesIn(folder);
  fs.mkdirSync(files.at('folder'));
  files.write('old', 0);
  files.write('data', 0, 4 * block);
  files.write('punched', 0, 4 * block);
  files.fallocate('punched', block, block, '--punch-hole');
  files.resize('sparse', 4 * block);
  files.write('sparse', 2 * block - 1, 1);
  files.fallocate('reserved', 0, 4 * block);
  files.fallocate('ahead', 0, 4 * block, '--keep-size');
  files.fallocate('cut', 0, 4 * block);
  files.resize('cut', 0);
  for (const name of ['old', 'data', 'sparse', 'cut']) files.fsync(name);
  files.syncFolder();
  return files;
}

/** What follows the renaming of `old` to `new`, and whether that makes it durable. */
const afterRenaming: readonly (readonly [string, boolean, Steps])[] = [
  ['nothing', false, () => {}],
  ['fsync of an unchanged file', false, (f) => f.fsync('data')],
  ['an overwrite and fdatasync', false, (f) => [f.write('data', 0), f.fdatasync('data')]],
  ['fdatasync of the renamed file', false, (f) => f.fdatasync('new')],
  ['chmod and fdatasync', false, (f) => [fs.chmodSync(f.at('data'), 0o600), f.fdatasync('data')]],
  ['fsync of the renamed file', true, (f) => f.fsync('new')],
  ['chmod and fsync', true, (f) => [fs.chmodSync(f.at('data'), 0o600), f.fsync('data')]],
  ['an append and fdatasync', true, (f) => [f.write('data', 4 * block, 1), f.fdatasync('data')]],
  ['a truncation and fdatasync', true, (f) => [f.resize('data', block), f.fdatasync('data')]],
  ['a write into a hole and fdatasync', true, (f) => [f.write('sparse', 0), f.fdatasync('sparse')]],
  [
    'a write into reserved space and fdatasync',
    true,
    (f) => [f.write('reserved', 0), f.fdatasync('reserved')],
  ],
  ['fdatasync of a new file', true, (f) => f.fdatasync('created')],
  ['fsync of another folder', true, (f) => f.syncFolder('folder')],
  ['syncfs', true, (f) => f.syncfs()],
];

/** Steps on a full disk, and whether they succeed. */
const whileFull: readonly (readonly [string, boolean, Steps])[] = [
  ['an append', false, (f) => f.write('data', 4 * block)],
  ['a write into a hole', false, (f) => f.write('sparse', 0)],
  ['a write into a punched hole', false, (f) => f.write('punched', block)],
  ['a write after reserved space', false, (f) => f.write('reserved', 4 * block)],
  ['a write where reserved space was truncated', false, (f) => f.write('cut', 0)],
  ['mkdir', false, (f) => fs.mkdirSync(f.at('another'))],
  ['a long symbolic link', false, (f) => fs.symlinkSync('x'.repeat(60), f.at('long'))],
  ['fallocate of a hole', false, (f) => f.fallocate('sparse', 2 * block, block)],
  ['an overwrite', true, (f) => f.write('data', 0)],
  ['a write into a block of which one byte is written', true, (f) => f.write('sparse', block)],
  ['a write into reserved space', true, (f) => f.write('reserved', 0)],
  ['an append into reserved space', true, (f) => f.write('ahead', 0)],
  ['fallocate of reserved space', true, (f) => f.fallocate('reserved', 0, 4 * block)],
  ['a longer size', true, (f) => f.resize('data', 100 * block)],
  ['an empty file', true, (f) => f.resize('empty', 0)],
  ['a short symbolic link', true, (f) => fs.symlinkSync('x'.repeat(59), f.at('short'))],
];

function expectOnFullDisk(files: Files): void {
  const outcomeOf = (steps: Steps): boolean => {
    try {
      steps(files);
      return true;
    } catch (error) {
      if (String(error).includes('ENOSPC')) return false;
      throw error;
    }
  };
  expect(whileFull.map(([name, , steps]) => [name, outcomeOf(steps)])).toEqual(
    whileFull.map(([name, succeeds]) => [name, succeeds]),
  );
}

function renameIn(folder: string, steps: Steps): void {
  const files = prepare(folder);
  fs.renameSync(files.at('old'), files.at('new'));
  steps(files);
}

describe.runIf(canServeDisks() && hasProgram('perl', 'perl'))('a served disk', () => {
  test.each(afterRenaming)('a renaming, then %s: durable is %s', async (name, isDurable, steps) => {
    await using mounted = await mountedDisk(name);
    let isKept = true;
    for (let round = 0; round < 12 && isKept; round++) {
      renameIn(join(mounted.inside, `${round}`), steps);
      await mounted.disk.losePower();
      await mounted.disk.open();
      isKept = fs.existsSync(join(mounted.inside, `${round}`, 'new'));
    }
    expect(isKept).toBe(isDurable);
  });

  test.each([false, true])(
    'refuses what needs space while full (power lost: %s)',
    async (isLost) => {
      await using mounted = await mountedDisk('full');
      const files = prepare(join(mounted.inside, 'files'));
      if (isLost) await mounted.disk.losePower();
      await mounted.disk.open();
      await mounted.disk.fill(true);
      expectOnFullDisk(files);
    },
  );
});

describe.runIf(hasExt4())('ext4', () => {
  test.each(afterRenaming)('a renaming, then %s: durable is %s', async (_, isDurable, steps) => {
    await using ext4 = await newExt4();
    let isKept = true;
    // Any program of this host may call `sync` meanwhile.
    for (let round = 0; round < 3 && isKept; round++) {
      renameIn(join(ext4.inside, `${round}`), steps);
      await using left = await ext4.afterPowerLoss();
      isKept = fs.existsSync(join(left.inside, `${round}`, 'new'));
    }
    expect(isKept).toBe(isDurable);
  });

  test('refuses what needs space while full', async () => {
    await using ext4 = await newExt4();
    const files = prepare(join(ext4.inside, 'files'));
    // Writing the data gives back space that was set aside for it.
    for (const name of ['first', 'second', 'third']) {
      expect(() => {
        for (let start = 0; ; start += block) files.write(name, start);
      }).toThrow('ENOSPC');
      files.syncfs();
    }
    expectOnFullDisk(files);
  });
});
