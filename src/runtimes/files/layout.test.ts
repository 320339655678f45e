import { expect, test } from 'vitest';
import type { NodeId } from '../../core/model/ids.ts';
import type { HostMount } from '../../core/seams/role.ts';
import { layoutOf } from './layout.ts';

const mount = (content: HostMount['content'], source: string, isShared = true): HostMount => ({
  content,
  source,
  isShared,
  paths: ['/at'],
});
const image = mount('copy', '/p', false);
const disk = mount('disk', '/p/data', false);
const volume = mount('empty', '/p/data');

test.each([
  ['files of an image are separate', [image, image], ['/run/0', '/run/1']],
  [
    'nested bind mounts are one copy',
    [mount('copy', '/p/a'), mount('copy', '/p')],
    ['/run/0/a', '/run/0'],
  ],
  ['a data volume of one node is its disk', [disk, image], ['/disk/n0', '/run/0']],
  ['a data volume of two nodes is common', [volume, volume], ['/run/0', '/run/0']],
  ['a reader sees the data of the run', [volume, mount('copy', '/p/data')], ['/run/0', '/run/0']],
])('%s', (_, mounts, expected) => {
  const byNode = new Map(mounts.map((each, index) => [`n${index}` as NodeId, [each]]));
  const { binds } = layoutOf(byNode, '/run', (node) => `/disk/${node}`);
  expect([...binds.values()].flat().map(({ from }) => from)).toEqual(expected);
});
