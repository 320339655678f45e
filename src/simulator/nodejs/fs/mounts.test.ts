import { expect, test } from 'vitest';
import { seededRandom } from '../../../core/random.ts';
import type { HostMount } from '../../../core/seams/role.ts';
import { detachedJournal } from '../../../runtimes/disks/model/detached-file.ts';
import { FileTree } from '../../../runtimes/disks/model/file-tree.ts';
import { failPower } from '../../../runtimes/disks/model/linux/power-failure.ts';
import { mountAll, sharedFiles } from './mounts.ts';
import { pathResolverFor } from './path-resolver.ts';

const mounts: readonly HostMount[] = [
  { content: 'empty', source: 'media', paths: ['/shared'], isShared: true },
  { content: 'disk', source: 'data', paths: ['/shared/own'], isShared: false },
];
const call = { syscall: 'open' };

function cluster() {
  const shared = sharedFiles([mounts, mounts]);
  return () => {
    const tree = new FileTree(detachedJournal());
    tree.provideFolder('/disk', 0, true);
    mountAll(tree, mounts, '/disk', 0, shared);
    const find = (path: string) => pathResolverFor(tree, () => '/').find(path, call);
    const write = (path: string) => {
      const inode = tree.newFile(0, 0o644);
      tree.change({ ...find(path), inode });
      inode.content().append(new Uint8Array(100));
      return inode;
    };
    return { tree, write, find };
  };
}

test('nodes see the files of a shared volume, but not the disks that are mounted in it', () => {
  const node = cluster();
  const a = node();
  const b = node();
  const common = a.write('/shared/f');
  const own = a.write('/shared/own/f');
  expect(b.find('/shared/f').inode).toBe(common);
  expect(b.write('/shared/g').number).not.toBe(common.number);
  expect(b.find('/shared/own/f').inode).toBeUndefined();
  expect([...a.tree.files().values()]).toEqual([own.content()]);
});

test('a shared volume survives the power failure and the new disk of a node', () => {
  const node = cluster();
  const { tree, write } = node();
  for (let index = 0; index < 10; index++) {
    write(`/shared/${index}`);
    failPower(tree, seededRandom(String(index)));
    expect(node().find(`/shared/${index}`).inode).toMatchObject({ size: 100 });
  }
});
