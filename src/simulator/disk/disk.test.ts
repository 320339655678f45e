import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { replaceFile } from '../../../nodes/sdk/files.ts';
import { seededRandom } from '../../core/random.ts';
import { simulatedNode } from '../simulated-node.fixture.ts';
import { SimulatedDisk } from '../../runtimes/disks/model/disk.ts';
import { simulatedDisks } from './disks.ts';

const newDisk = () => new SimulatedDisk(0.3);
const textOf = (disk: SimulatedDisk, name = 'f'): string | undefined => {
  const bytes = disk.read(name);
  return bytes === undefined ? undefined : Buffer.from(bytes).toString();
};
const bytes = (text: string): Uint8Array => Buffer.from(text);

describe('after a power failure', () => {
  /** What is left under many seeds, without repetition. */
  const remainders = (prepare: (disk: SimulatedDisk) => void): unknown =>
    new Set(
      Array.from({ length: 400 }, (_, seed) => {
        const disk = newDisk();
        prepare(disk);
        disk.losePower(seededRandom(seed));
        return disk
          .list()
          .map((name) => `${name}=${textOf(disk, name)}`)
          .join();
      }),
    );

  test('a file may be gone whose folder was not synced', () => {
    const create = (disk: SimulatedDisk): void => {
      disk.append('f', bytes('a'));
      disk.syncFile('f');
    };
    expect(remainders(create)).toEqual(new Set(['', 'f=a']));
    const createAndSync = (disk: SimulatedDisk): void => {
      create(disk);
      disk.syncFolder();
    };
    expect(remainders(createAndSync)).toEqual(new Set(['f=a']));
  });

  test('changes to names survive in their order, perhaps before the data of their files', () => {
    const replaceUnsynced = (disk: SimulatedDisk): void => {
      disk.append('f', bytes('a'));
      disk.syncFile('f');
      disk.syncFolder();
      disk.append('g', bytes('b'));
      disk.rename('g', 'f');
    };
    expect(remainders(replaceUnsynced)).toEqual(
      new Set(['f=a', 'f=a,g=', 'f=a,g=b', 'f=a,g=\0', 'f=', 'f=b', 'f=\0']),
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
      const disk = newDisk();
      disk.append('f', bytes(''));
      disk.syncFolder();
      let written = '';
      let synced = '';
      /** The number of synced bytes that have not been truncated. */
      let intact = 0;
      for (const one of steps) {
        if (one.do === 'append') {
          disk.append('f', bytes(one.text));
          written += one.text;
        } else if (one.do === 'truncate') {
          disk.truncate('f', one.length);
          written = written.slice(0, one.length);
          intact = Math.min(intact, one.length);
        } else {
          disk.syncFile('f');
          synced = written;
          intact = synced.length;
        }
      }
      expect(textOf(disk)).toBe(written);
      disk.losePower(seededRandom(seed));
      const left = textOf(disk)!;
      const isSynced = left === synced;
      const isPart =
        written.startsWith(left.replace(/\0+$/, '')) &&
        left.length >= Math.min(intact, written.length) &&
        left.length <= written.length;
      expect(isSynced || isPart).toBe(true);
      disk.losePower(seededRandom(seed + 1));
      expect(textOf(disk)).toBe(left);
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
      seen.add(textOf(node.simulation.disk(node.id))!);
    }
    expect([...seen].toSorted()).toEqual(['new', 'old']);
  });

  const bytesLost = (seed: number, sync: boolean) => {
    const disk = newDisk();
    disk.append('f', bytes('abcd'));
    disk.syncFile('f');
    disk.syncFolder();
    disk.append('f', bytes('efgh'));
    if (sync) disk.syncFile('f');
    const lost = disk.losePower(seededRandom(seed)).loss.bytesLost;
    expect(textOf(disk)!.replace(/\0+$/, '')).toHaveLength(8 - lost);
    return lost;
  };

  test('any part of the unsynced bytes is lost, and counted', () => {
    const seen = new Set(Array.from({ length: 100 }, (_, seed) => bytesLost(seed, false)));
    expect(seen).toEqual(new Set([0, 1, 2, 3, 4]));
  });

  /** The different losses of twenty seeds, after a synced file `f` of four bytes. */
  const lossesAfter = (change: (disk: SimulatedDisk) => void) => {
    const losses = Array.from({ length: 20 }, (_, seed) => {
      const disk = newDisk();
      disk.append('f', bytes('abcd'));
      disk.syncFile('f');
      disk.syncFolder();
      change(disk);
      return JSON.stringify(disk.losePower(seededRandom(seed)));
    });
    return [...new Set(losses)].map((loss) => JSON.parse(loss) as unknown);
  };

  test('a lost file is counted and named, also if a removed one comes back', () => {
    const losses = lossesAfter((disk) => {
      disk.remove('f');
      disk.append('g', bytes('xyz'));
      disk.syncFile('g');
    });
    expect(losses).toContainEqual({
      loss: { bytesLost: 3, filesLost: ['g'], filesRestored: ['f'] },
      bytesShrunk: 0,
    });
    expect(losses).toContainEqual({ loss: { bytesLost: 0 }, bytesShrunk: 0 });
  });

  test('overwritten bytes that change back are counted, though no file shrinks', () => {
    const losses = lossesAfter((disk) => {
      const inode = disk.tree.newFile(0, 0o644);
      disk.tree.child(disk.tree.root, 'log');
      disk.tree.change({ folder: disk.tree.root, name: 'log', inode });
      disk.resize(inode.content(), 1024);
      disk.tree.settle();
      disk.write(inode.content(), 10, bytes('record'));
    });
    expect(losses).toHaveLength(2);
    expect(losses).toContainEqual({ loss: { bytesLost: 6 }, bytesShrunk: 0 });
  });

  test('a power loss records a new empty file that it has removed', async () => {
    const expected = [{ bytesLost: 0 }, { bytesLost: 0, filesLost: ['g'] }];
    const { simulation, id } = simulatedNode();
    const disks = simulatedDisks(
      simulation,
      { seed: '1' },
      { whileDead: (_, work) => work(), onDiskFreed() {} },
    );
    const losses = new Set<string>();
    for (let round = 0; round < 20; round++) {
      const disk = simulation.disk(id);
      disk.remove('g');
      disk.syncFolder();
      disk.append('g', bytes(''));
      losses.add(JSON.stringify(await disks.losePower(id)));
    }
    expect(losses).toEqual(new Set(expected.map((loss) => JSON.stringify(loss))));
  });

  test('no synced byte is lost', () => {
    for (let seed = 0; seed < 20; seed++) expect(bytesLost(seed, true)).toBe(0);
  });
});

describe('damage to a disk', () => {
  /** A log of three synced writes, and a file that was complete before it was renamed. */
  const diskWithFiles = () => {
    const disk = newDisk();
    for (const part of ['abcd', 'efgh', 'ijkl']) {
      disk.append('log', bytes(part));
      disk.syncFile('log');
    }
    return disk;
  };
  const differing = (before: Uint8Array, after: Uint8Array) =>
    [...before].flatMap((byte, at) => (byte === after[at] ? [] : [at]));

  test.prop([fc.nat()])('flips one bit that two later writes follow, and says which', (seed) => {
    const disk = diskWithFiles();
    const bit = Number(/^bit (\d+) of log$/.exec(disk.flipAnyBit(seededRandom(seed))!)![1]);
    expect(differing(bytes('abcdefghijkl'), disk.read('log')!)).toEqual([bit >> 3]);
    expect(bit).toBeLessThan(4 * 8);
    expect(disk.damage).toEqual([`bit ${bit} of log`]);
    expect(disk.excusingCauses).toHaveLength(1);
  });

  test('is possible anywhere in a file that was synced before it was renamed', () => {
    const disk = newDisk();
    disk.append('new', bytes('ab'));
    expect(disk.flipAnyBit(seededRandom(1))).toBeUndefined();
    disk.syncFile('new');
    disk.rename('new', 'old');
    expect(disk.flipAnyBit(seededRandom(1))).toMatch(/^bit \d+ of old$/);
  });

  test('is impossible once the writes that followed are truncated', () => {
    const disk = diskWithFiles();
    disk.truncate('log', 8);
    expect(disk.flipAnyBit(seededRandom(1))).toBeUndefined();
  });

  test('is repaired, unless it was truncated and written over', () => {
    const disk = diskWithFiles();
    for (const bit of [0, 40]) disk.flipBit('log', bit);
    disk.truncate('log', 4);
    disk.append('log', bytes('EFGH'));
    expect(disk.damage).toEqual(['bit 0 of log']);
    disk.repair();
    expect(textOf(disk, 'log')).toBe('abcdEFGH');
    expect(disk.excusingCauses).toEqual([]);
  });
});

describe('errors of a disk', () => {
  const failing = (of: 'sync' | 'write', lasting = false) => {
    const disk = newDisk();
    disk.append('f', bytes('abcd'));
    disk.syncFile('f');
    disk.syncFolder();
    disk.fail({ of, lasting }, seededRandom(3));
    return disk;
  };

  test('a failed sync loses the end of what was not synced, and the next one hides it', () => {
    const disk = failing('sync');
    disk.append('f', bytes('efgh'));
    expect(() => disk.syncFile('f')).toThrow('EIO');
    disk.syncFile('f');
    disk.losePower(seededRandom(1));
    expect(disk.read('f')).toHaveLength(8);
    expect(textOf(disk)).toMatch(/^abcde?f?g?\0+$/);
  });

  test('a failed write leaves a part', () => {
    const disk = failing('write');
    expect(() => disk.append('f', bytes('efgh'))).toThrow('EIO');
    expect(textOf(disk)).toMatch(/^abcde?f?g?h?$/);
    disk.append('f', bytes('!'));
    expect(textOf(disk)).toMatch(/!$/);
  });

  test('come once, or until the disk is repaired', () => {
    const disk = failing('sync', true);
    for (let times = 0; times < 3; times++) expect(() => disk.syncFile('f')).toThrow('EIO');
    disk.repair();
    disk.syncFile('f');
    expect(disk.errors).toBeNull();
  });
});
