import { expect, test } from 'vitest';
import { seededRandom } from '../../../core/random.ts';
import { detachedJournal } from '../model/detached-file.ts';
import { BytesInMemory } from '../model/file-bytes.ts';
import { FileTree } from '../model/file-tree.ts';
import { FileDamage } from './file-damage.ts';

/** A disk with a large file of data, a tiny one, and a larger one that has only zeros. */
function disk() {
  const tree = new FileTree(detachedJournal(), () => new BytesInMemory());
  const contents = {
    data: Buffer.alloc(50_000, 1),
    lock: Buffer.alloc(10, 1),
    spare: Buffer.alloc(500_000),
  };
  for (const [name, bytes] of Object.entries(contents)) {
    const inode = tree.newFile(0, 0o644);
    tree.change({ folder: tree.root, name, inode });
    inode.content().append(bytes);
    inode.content().sync();
    inode.content().renamed();
  }
  return { damage: new FileDamage(tree), data: tree.files().get('/data')! };
}

test('flips hit the data, not a tiny file or zeros', () => {
  const { damage } = disk();
  for (let seed = 0; seed < 20; seed++)
    expect(damage.inflict({}, seededRandom(seed))).toMatch(/^bit \d+ of \/data$/);
});

test('damage can be aimed at files, and is none if no file matches', () => {
  const { damage } = disk();
  expect(damage.inflict({ files: 'lo*' }, seededRandom(1))).toMatch(/of \/lock$/);
  expect(damage.inflict({ files: 'wal/*' }, seededRandom(1))).toBeUndefined();
});

test.each([
  ['is undone', '', true],
  ['stays once the server has written to the file', 'more', false],
])('a truncation %s', (_, appended, isRestored) => {
  const { damage, data } = disk();
  const description = damage.inflict({ truncates: true }, seededRandom(1));
  expect(description).toBe(`/data cut to ${data.size} bytes`);
  data.append(Buffer.from(appended));
  expect(damage.truncations).toHaveLength(Number(isRestored));
  damage.repair();
  expect(data.size === 50_000).toBe(isRestored);
});
