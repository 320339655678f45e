import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../../core/random.ts';
import { SimulatedDisk } from './disk.ts';
import { ByteTornFile } from './byte-torn-file.ts';
import { pageBytes } from './unwritten-pages.ts';

const written = Buffer.alloc(2 * pageBytes, 'x');
const isWhole = (file: ByteTornFile): boolean => written.equals(file.slice(0, written.length));

/** One file for each seed, whose first sync has failed and whose second has succeeded. */
const failedFiles = (): ByteTornFile[] =>
  Array.from({ length: 20 }, (_, seed) => {
    const disk = new SimulatedDisk(0);
    const file = new ByteTornFile();
    disk.write(file, 0, written);
    disk.fail({ of: 'sync', lasting: false }, seededRandom(seed));
    expect(() => disk.sync(file)).toThrow('EIO');
    disk.sync(file);
    return file;
  });

/** The files that could still be read whole, after a synced change and a power failure. */
function afterPowerFailure(change: (file: ByteTornFile) => void): ByteTornFile[] {
  const files = failedFiles().filter(isWhole);
  for (const file of files) {
    change(file);
    file.sync();
    if (!file.isSynced) file.losePower(seededRandom(1), { zeros: true });
  }
  return files;
}

describe('data that a failed sync has lost', () => {
  test('can still be read under some seeds, and is gone at once under others', () => {
    expect(new Set(failedFiles().map(isWhole))).toEqual(new Set([true, false]));
  });

  test('is gone after a power failure, although later pages were synced', () => {
    const files = afterPowerFailure((file) => file.write(file.size, written));
    expect(files.map(isWhole)).not.toContain(true);
  });

  test('survives if its pages are changed and synced again', () => {
    const files = afterPowerFailure((file) => file.write(pageBytes - 1, Buffer.from('xx')));
    expect(files.map(isWhole)).not.toContain(false);
  });

  test('does not come back after a truncation', () => {
    for (const file of afterPowerFailure((each) => each.truncate(3)))
      expect(Buffer.from(file.content()).toString()).toBe('xxx');
  });
});
