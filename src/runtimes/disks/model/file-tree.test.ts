/** What a power failure leaves of the files and folders of a program that uses `node:fs`. */
import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../../core/random.ts';
import type { FileInode, FolderInode } from './inodes.ts';
import { programDisk } from './program-disk.ts';

/** A disk with a folder, and functions that work on files in it by their names. */
function diskWithFolder() {
  const disk = programDisk('linux', 0.3, () => 0);
  const { tree } = disk;
  tree.provideFolder('/data', 0, false);
  const folder = tree.child(tree.root, 'data') as FolderInode;
  const find = (name: string) => tree.child(folder, name) as FileInode | undefined;
  return {
    disk,
    create(name: string, text: string) {
      const inode = tree.newFile(0, 0o644);
      tree.change({ folder, name, inode });
      disk.write(inode.content(), 0, Buffer.from(text));
    },
    rename: (from: string, to: string) =>
      tree.change(
        { folder, name: from, inode: undefined },
        { folder, name: to, inode: find(from) },
      ),
    write: (name: string, at: number, text: string) =>
      disk.write(find(name)!.content(), at, Buffer.from(text)),
    truncate: (name: string, length: number) => disk.resize(find(name)!.content(), length),
    sync: (name: string) => disk.sync(find(name)!.content()),
    syncFolder: () => disk.syncNames(folder),
    text: (name: string) => {
      const found = find(name);
      return found && Buffer.from(found.content().content()).toString();
    },
    names: () => tree.names(folder),
  };
}

/** What is left under many seeds, without repetition. */
function remainders(
  prepare: (disk: ReturnType<typeof diskWithFolder>) => void,
  look: (disk: ReturnType<typeof diskWithFolder>) => string,
): string[] {
  const seen = Array.from({ length: 200 }, (_, seed) => {
    const disk = diskWithFolder();
    prepare(disk);
    disk.disk.losePower(seededRandom(seed));
    return look(disk);
  });
  return [...new Set(seen)].toSorted((a, b) => (a < b ? -1 : 1));
}

type Prepared = Parameters<typeof remainders>[0];

const withSyncedFile: Prepared = (disk) => {
  disk.create('f', 'old');
  disk.sync('f');
  disk.syncFolder();
};

describe('a power failure', () => {
  test('loses a new name unless the folder is synced', () => {
    const create: Prepared = (disk) => {
      disk.create('f', 'ab');
      disk.sync('f');
    };
    const look = (disk: ReturnType<typeof diskWithFolder>) => disk.text('f') ?? 'none';
    expect(remainders(create, look)).toEqual(['ab', 'none']);
    const createAndSync: Prepared = (disk) => {
      create(disk);
      disk.syncFolder();
    };
    expect(remainders(createAndSync, look)).toEqual(['ab']);
  });

  test('never undoes half of a renaming', () => {
    const replace: Prepared = (disk) => {
      withSyncedFile(disk);
      disk.create('new', 'new');
      disk.sync('new');
      disk.rename('new', 'f');
    };
    const look = (disk: ReturnType<typeof diskWithFolder>) =>
      disk
        .names()
        .map((name) => `${name}=${disk.text(name)}`)
        .join();
    expect(remainders(replace, look)).toEqual(['f=new', 'f=old', 'f=old,new=new']);
  });

  test('may leave a file that was written again without a sync empty, zeroed or old', () => {
    const rewrite: Prepared = (disk) => {
      withSyncedFile(disk);
      disk.truncate('f', 0);
      disk.write('f', 0, 'new');
    };
    const left = remainders(rewrite, (disk) => disk.text('f')!);
    expect(left).toEqual(['', '\0\0\0', 'new', 'old']);
  });

  test('brings back whole sectors that were overwritten, each by itself', () => {
    const overwrite: Prepared = (disk) => {
      disk.create('f', 'a'.repeat(1024));
      disk.sync('f');
      disk.syncFolder();
      disk.write('f', 0, 'b'.repeat(1024));
    };
    const look = (disk: ReturnType<typeof diskWithFolder>) => disk.text('f')!.slice(500, 524);
    const a = 'a'.repeat(12);
    const b = 'b'.repeat(12);
    expect(remainders(overwrite, look)).toEqual([a + a, a + b, b + a, b + b]);
    const overwriteAndSync: Prepared = (disk) => {
      overwrite(disk);
      disk.sync('f');
    };
    expect(remainders(overwriteAndSync, look)).toEqual([b + b]);
  });
});

test('damage that was overwritten or repaired does not come back', () => {
  for (let seed = 0; seed < 20; seed++) {
    const disk = diskWithFolder();
    withSyncedFile(disk);
    const file = disk.disk.tree.files().get('/data/f')!;
    file.flipBit(0);
    disk.write('f', 1, 'LD');
    expect(disk.disk.damage).toEqual(['bit 0 of /data/f']);
    disk.disk.losePower(seededRandom(seed));
    disk.disk.repair();
    expect(['old', 'oLD']).toContain(disk.text('f'));
  }
});

test('damage spares what was overwritten lately, which may look like an unfinished write', () => {
  const disk = diskWithFolder();
  disk.create('log', '.'.repeat(2048));
  for (let i = 0; i < 3; i++) {
    disk.write('log', 2048 + i, '.');
    disk.sync('log');
  }
  disk.write('log', 512, 'record');
  disk.sync('log');
  const damaged = Array.from({ length: 200 }, (_, seed) => {
    const bit = /\d+/.exec(disk.disk.flipAnyBit(seededRandom(seed))!)![0];
    return Math.floor(Number(bit) / 8 / 512);
  });
  expect(new Set(damaged)).toEqual(new Set([0, 2, 3]));
});
