/** Describes the mounts of a process by their content, which outlasts the folders of its run. */
import { join, relative } from 'node:path';
import { isWithin } from '../../core/host/paths.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { StartMount } from '../disks/node-start.ts';
import type { Layout } from './layout.ts';

export function startMountsOf(
  layout: Layout | undefined,
  node: NodeId,
  disk: string,
): StartMount[] {
  return (layout?.binds.get(node) ?? []).map(({ from, to: target }) => {
    if (isWithin(from, disk)) return { target, content: 'disk', path: relative(disk, from) };
    const store = layout!.stores.find(({ path }) => isWithin(from, path));
    return store?.copyOf === undefined
      ? { target, content: 'foreign' }
      : { target, content: 'copy', source: join(store.copyOf, relative(store.path, from)) };
  });
}
