import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { replaceFile } from '../../../nodes/sdk/files.ts';
import { seededRandom } from '../../core/random.ts';
import { simulatedNode } from '../simulated-node.fixture.ts';
import type { DiskModel } from '../../core/faults/disk-model.ts';
import { FlatFolder } from '../../runtimes/disks/model/flat-folder.ts';
import { programDisk } from '../../runtimes/disks/model/program-disk.ts';

function newDisk(model: DiskModel = 'linux') {
  const disk = programDisk(model, 0.3, () => 0);
  return { disk, folder: new FlatFolder(disk) };
}
const textOf = (folder: FlatFolder, name = 'f'): string | undefined => {
  const bytes = folder.read(name);
  return bytes === undefined ? undefined : Buffer.from(bytes).toString();
};
const bytes = (text: string): Uint8Array => Buffer.from(text);

describe('after a power failure', () => {
  /** What is left under many seeds, without repetition. */
  const remainders = (prepare: (folder: FlatFolder) => void): unknown =>
    new Set(
      Array.from({ length: 400 }, (_, seed) => {
        const { disk, folder } = newDisk();
        prepare(folder);
        disk.losePower(seededRandom(seed));
        return folder
          .list()
          .map((name) => `${name}=${textOf(folder, name)}`)
          .join();
      }),
    );

  test('a file may be gone whose folder was not synced', () => {
    const create = (folder: FlatFolder): void => {
      folder.append('f', bytes('a'));
      folder.syncFile('f');
    };
    expect(remainders(create)).toEqual(new Set(['', 'f=a']));
    const createAndSync = (folder: FlatFolder): void => {
      create(folder);
      folder.syncFolder();
    };
    expect(remainders(createAndSync)).toEqual(new Set(['f=a']));
  });

  test('changes to names survive in their order, perhaps before the data of their files', () => {
    const replaceUnsynced = (folder: FlatFolder): void => {
      folder.append('f', bytes('a'));
      folder.syncFile('f');
      folder.syncFolder();
      folder.append('g', bytes('b'));
      folder.rename('g', 'f');
    };
    expect(remainders(replaceUnsynced)).toEqual(
      new Set(['f=a', 'f=a,g=', 'f=a,g=b', 'f=a,g=\0', 'f=', 'f=b']),
    );
  });

  const step = fc.oneof(
    fc.record({ do: fc.constant('append' as const), text: fc.stringMatching(/^[a-z]{1,4}$/) }),
    fc.record({ do: fc.constant('truncate' as const), length: fc.nat({ max: 12 }) }),
    fc.constant({ do: 'sync' as const }),
  );
  test.prop([fc.array(step), fc.nat()])(
    'a file has its synced content, or part of what was written after that',
    (steps, seed) => {
      const { disk, folder } = newDisk();
      folder.append('f', bytes(''));
      folder.syncFolder();
      let written = '';
      /** The contents since the last sync. */
      let versions = [''];
      /** The number of synced bytes that have not been truncated. */
      let intact = 0;
      for (const one of steps) {
        if (one.do === 'append') {
          folder.append('f', bytes(one.text));
          written += one.text;
        } else if (one.do === 'truncate') {
          folder.truncate('f', Math.min(one.length, written.length));
          written = written.slice(0, one.length);
          intact = Math.min(intact, one.length);
        } else {
          folder.syncFile('f');
          versions = [];
          intact = written.length;
        }
        versions.push(written);
      }
      expect(textOf(folder)).toBe(written);
      disk.losePower(seededRandom(seed));
      const left = textOf(folder)!;
      const data = left.replace(/\0+$/, '');
      expect(data.length).toBeGreaterThanOrEqual(intact);
      expect(versions.some((each) => each.length === left.length && each.startsWith(data))).toBe(
        true,
      );
      disk.losePower(seededRandom(seed + 1));
      expect(textOf(folder)).toBe(left);
    },
  );

  test('a file that was being replaced is the old one or the new one', async () => {
    const seen = new Set<string>();
    for (let steps = 0; steps < 12; steps++) {
      const node = simulatedNode(steps);
      const { files } = node.env();
      await node.settle(replaceFile(files, 'f', bytes('old')));
      void replaceFile(files, 'f', bytes('new'));
      for (let n = 0; n < steps; n++) await node.simulation.time.step(1000);
      node.restart('power-loss');
      seen.add(textOf(node.folder)!);
    }
    expect([...seen].toSorted()).toEqual(['new', 'old']);
  });

  const bytesLost = (seed: number, sync: boolean, model?: DiskModel) => {
    const { disk, folder } = newDisk(model);
    folder.append('f', bytes('abcd'));
    folder.syncFile('f');
    folder.syncFolder();
    folder.append('f', bytes('efgh'));
    if (sync) folder.syncFile('f');
    const lost = disk.losePower(seededRandom(seed)).bytesLost;
    expect(textOf(folder)!.replace(/\0+$/, '')).toHaveLength(8 - lost);
    return lost;
  };

  test.each([
    ['linux', [0, 4]],
    ['posix', [0, 2, 4]],
  ] as const)('with the model %s, a small append loses %j bytes', (model, expected) => {
    const seen = Array.from({ length: 100 }, (_, seed) => bytesLost(seed, false, model));
    expect(new Set(seen)).toEqual(new Set(expected));
  });

  /** The losses of forty seeds, after a synced file `f` of four bytes. */
  const lossesAfter = (change: (folder: FlatFolder) => void) =>
    Array.from({ length: 40 }, (_, seed) => {
      const { disk, folder } = newDisk();
      folder.append('f', bytes('abcd'));
      folder.syncFile('f');
      folder.syncFolder();
      change(folder);
      return disk.losePower(seededRandom(seed));
    });

  test('a lost file is counted and named, also if a removed one comes back', () => {
    const losses = lossesAfter((folder) => {
      folder.remove('f');
      folder.append('g', bytes('xyz'));
      folder.syncFile('g');
    });
    expect(losses).toContainEqual(
      expect.objectContaining({ bytesLost: 3, filesLost: ['g'], filesRestored: ['f'] }),
    );
    expect(losses).toContainEqual(expect.objectContaining({ bytesLost: 0, changes: [] }));
  });

  test('overwritten bytes that change back are counted, though no file shrinks', () => {
    const losses = lossesAfter((folder) => folder.file('f').write(1, bytes('XY')));
    expect(new Set(losses.map(({ bytesLost }) => bytesLost))).toEqual(new Set([0, 2]));
  });

  test('a new empty file that is lost is named', () => {
    const losses = lossesAfter((folder) => folder.append('g', bytes('')));
    expect(losses).toContainEqual(expect.objectContaining({ bytesLost: 0, filesLost: ['g'] }));
  });

  test('no synced byte is lost', () => {
    for (let seed = 0; seed < 20; seed++) expect(bytesLost(seed, true)).toBe(0);
  });
});

describe('damage to a disk', () => {
  /** A log of three synced writes, and a file that was complete before it was renamed. */
  const diskWithFiles = () => {
    const { disk, folder } = newDisk();
    for (const part of ['abcd', 'efgh', 'ijkl']) {
      folder.append('log', bytes(part));
      folder.syncFile('log');
    }
    return { disk, folder };
  };
  const differing = (before: Uint8Array, after: Uint8Array) =>
    [...before].flatMap((byte, at) => (byte === after[at] ? [] : [at]));

  test.prop([fc.nat()])('flips one bit that two later writes follow, and says which', (seed) => {
    const { disk, folder } = diskWithFiles();
    const bit = Number(/^bit (\d+) of log$/.exec(disk.flipAnyBit(seededRandom(seed))!)![1]);
    expect(differing(bytes('abcdefghijkl'), folder.read('log')!)).toEqual([bit >> 3]);
    expect(bit).toBeLessThan(4 * 8);
    expect(disk.damage).toEqual([`bit ${bit} of log`]);
    expect(disk.excusingCauses).toHaveLength(1);
  });

  test('is possible anywhere in a file that was synced before it was renamed', () => {
    const { disk, folder } = newDisk();
    folder.append('new', bytes('ab'));
    expect(disk.flipAnyBit(seededRandom(1))).toBeUndefined();
    folder.syncFile('new');
    folder.rename('new', 'old');
    expect(disk.flipAnyBit(seededRandom(1))).toMatch(/^bit \d+ of old$/);
  });

  test('is impossible once the writes that followed are truncated', () => {
    const { disk, folder } = diskWithFiles();
    folder.truncate('log', 8);
    expect(disk.flipAnyBit(seededRandom(1))).toBeUndefined();
  });

  test('is repaired, unless it was truncated and written over', () => {
    const { disk, folder } = diskWithFiles();
    for (const bit of [0, 40]) folder.file('log').flipBit(bit);
    folder.truncate('log', 4);
    folder.append('log', bytes('EFGH'));
    expect(disk.damage).toEqual(['bit 0 of log']);
    disk.repair();
    expect(textOf(folder, 'log')).toBe('abcdEFGH');
    expect(disk.excusingCauses).toEqual([]);
  });
});

describe('errors of a disk', () => {
  const failing = (of: 'sync' | 'write', lasting = false) => {
    const { disk, folder } = newDisk();
    folder.append('f', bytes('abcd'));
    folder.syncFile('f');
    folder.syncFolder();
    disk.fail({ of, lasting }, seededRandom(3));
    return { disk, folder };
  };

  test('a failed sync loses what was not synced, and the next one hides it', () => {
    const { disk, folder } = failing('sync');
    folder.append('f', bytes('efgh'));
    expect(() => folder.syncFile('f')).toThrow('EIO');
    folder.syncFile('f');
    disk.losePower(seededRandom(1));
    expect(textOf(folder)).toBe('abcd\0\0\0\0');
  });

  test('a failed write leaves whole pages of its beginning', () => {
    const { folder } = failing('write');
    expect(() => folder.append('f', Buffer.alloc(100_000, 'e'))).toThrow('EIO');
    expect(textOf(folder)).toMatch(/^abcde+$/);
    expect(folder.file('f').size % 4096).toBe(0);
    folder.append('f', bytes('!'));
    expect(textOf(folder)).toMatch(/!$/);
  });

  test('come once, or until the disk is repaired', () => {
    const { disk, folder } = failing('sync', true);
    for (let times = 0; times < 3; times++) expect(() => folder.syncFile('f')).toThrow('EIO');
    disk.repair();
    folder.syncFile('f');
    expect(disk.errors).toBeNull();
  });
});
