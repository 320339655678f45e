/**
 * Plans the mounts of nodes that run as processes. Each mount is bound to the node's disk or to a
 * store: an empty folder, or a copy of the user's files. Mounts with the same source share a store,
 * within one node or, for shared mounts, across nodes.
 */
import { join, relative } from 'node:path';
import type { NodeId } from '../../core/model/ids.ts';
import { isWithin } from '../../core/host/paths.ts';
import type { HostMount } from '../../core/seams/role.ts';

/** A file or folder that lasts as long as the run. */
export interface MountStore {
  readonly path: string;
  /** Undefined for a folder that starts empty. */
  readonly copyOf: string | undefined;
}

export interface Bind {
  readonly from: string;
  readonly to: string;
}

export interface Layout {
  readonly stores: readonly MountStore[];
  readonly binds: ReadonlyMap<NodeId, readonly Bind[]>;
}

/** The stores are placed in `folder`. Nothing is created yet. */
export function layoutOf(
  mounts: ReadonlyMap<NodeId, readonly HostMount[]>,
  folder: string,
  diskOf: (node: NodeId) => string,
): Layout {
  const stores = new Map<string, MountStore>();
  // Returns the path of the store with this key, and plans a new store on first use.
  const storeFor = (key: string, copyOf?: string): string => {
    if (!stores.has(key)) stores.set(key, { path: join(folder, String(stores.size)), copyOf });
    return stores.get(key)!.path;
  };
  const shared = [...mounts.values()].flat().filter(({ isShared }) => isShared);
  // Returns the path to bind for a mount. `peers` are the mounts that may share its store, and
  // `users` are those with the same source. The store is empty unless all users want a copy.
  const storageOf = (node: NodeId, { content, source, isShared }: HostMount): string => {
    const owner = isShared ? '' : node;
    const peers = isShared ? shared : mounts.get(node)!.filter((each) => !each.isShared);
    const users = peers.filter((each) => each.source === source);
    if (content === 'disk') return diskOf(node);
    if (users.some((each) => each.content !== 'copy')) return storeFor(`${owner} empty ${source}`);
    // Nested sources share one copy: `./uploads` of one service is part of `.` of another.
    const outermost = peers
      .filter((each) => each.content === 'copy')
      .reduce((outer, each) => (isWithin(outer, each.source) ? each.source : outer), source);
    return join(storeFor(`${owner} copy ${outermost}`, outermost), relative(outermost, source));
  };
  const binds = [...mounts].map(([node, nodeMounts]): [NodeId, Bind[]] => {
    // If two mounts have the same target path, the later one wins.
    const byPath = new Map(nodeMounts.flatMap((mount) => mount.paths.map((to) => [to, mount])));
    return [node, [...byPath].map(([to, mount]) => ({ from: storageOf(node, mount), to }))];
  });
  return { stores: [...stores.values()], binds: new Map(binds) };
}
