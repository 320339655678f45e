/**
 * Watches the nodes' folders on this host, so that the run notices if they vanish. Watching is
 * suspended while a user's program starts, because it may replace its folders then, as a replica
 * does with `rm -rf "$PGDATA" && pg_basebackup`.
 */
import type { NodeId } from '../core/model/ids.ts';
import { roleAt, usesEnv } from '../core/model/roles.ts';
import type { ClusterSpec } from '../core/seams/runtime.ts';
import type { Launch } from './running-node.ts';

/** Returns a node's folders, keyed by a description such as `disk`. */
export type FoldersOf = (node: NodeId) => Readonly<Record<string, string>>;

export interface NodeStorage extends Disposable {
  readonly launch: Launch;
  readonly onReady: (node: NodeId) => void;
}

export function watchNodeStorage(
  spec: ClusterSpec,
  launch: Launch,
  foldersOf: FoldersOf | undefined,
): NodeStorage {
  const { storage } = spec;
  if (!storage || !foldersOf) return { launch, onReady() {}, [Symbol.dispose]() {} };
  const watched = new Map<NodeId, readonly Disposable[]>();
  /**
   * The nodes that are being launched. A launch replaces the temporary folder, so a late status
   * response must not start a watch on the old one.
   */
  const launching = new Set<NodeId>();
  let isClosed = false;
  const watch = (node: NodeId): void => {
    if (isClosed || launching.has(node) || watched.has(node)) return;
    const folders = Object.entries(foldersOf(node));
    watched.set(
      node,
      folders.map(([description, path]) => storage.watch(path, `the ${description} of ${node}`)),
    );
  };
  const release = (node: NodeId): void => {
    for (const folder of watched.get(node) ?? []) folder[Symbol.dispose]();
    watched.delete(node);
  };
  return {
    async launch(node) {
      release(node);
      launching.add(node);
      const started = await launch(node).finally(() => launching.delete(node));
      // dsp's demo programs (`usesEnv`) and ready-made servers are watched at once. A user's
      // program is watched once it is ready or has ended.
      if (usesEnv(spec.system) || roleAt(spec, node).readyMade) watch(node);
      else void started.ended.then(() => watch(node));
      return started;
    },
    onReady: watch,
    [Symbol.dispose]() {
      isClosed = true;
      for (const node of watched.keys()) release(node);
    },
  };
}
