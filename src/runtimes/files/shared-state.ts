/**
 * Detects whether some nodes have changed files that other nodes can see. Nodes mount stores:
 * folders of the run that start empty or as a copy of the user's files (`layout.ts`).
 */
import { existsSync, lstatSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isWithin } from '../../core/host/paths.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { Layout } from './layout.ts';

/**
 * Returns a listing of the stores that `nodes` share with other nodes. The listing differs after
 * any change to them. Throws if the files cannot be listed.
 */
export function sharedState({ stores, binds }: Layout, nodes: readonly NodeId[]): string {
  // The mounted paths of `nodes`, or with `false` those of all other nodes.
  const pathsOf = (isOwn: boolean): string[] =>
    [...binds].flatMap(([node, all]) =>
      nodes.includes(node) === isOwn ? all.map(({ from }) => from) : [],
    );
  const others = pathsOf(false);
  const shared = pathsOf(true).filter((path) =>
    others.some((other) => isWithin(path, other) || isWithin(other, path)),
  );
  const listings = [...new Set(shared)].flatMap((path) => {
    const store = stores.find((each) => isWithin(path, each.path));
    if (store === undefined) throw new Error('a job shares the disk of another node');
    // If the store is an overlay, all changes are in its upper layer. Otherwise list all of it.
    const upper = `${store.path}.layers/upper`;
    if (!existsSync(upper)) return listing(store.path, undefined);
    return readdirSync(upper).flatMap((name) =>
      listing(join(upper, name), join(store.copyOf!, name)),
    );
  });
  return listings.join('\n');
}

/**
 * Lists `path` recursively. For an overlay's upper layer, `lower` is the matching original. The
 * overlay copies the parent folders of each change up from there, and those copies do not count as
 * changes.
 */
function listing(path: string, lower: string | undefined): string[] {
  if (basename(path) === '__pycache__') return [];
  const stats = lstatSync(path);
  if (!stats.isDirectory()) return [`${path} ${stats.size} ${stats.ctimeMs}`];
  const isCopied = lower !== undefined && existsSync(lower) && lstatSync(lower).mode === stats.mode;
  const names = readdirSync(path);
  const below = names.flatMap((name) => listing(join(path, name), lower && join(lower, name)));
  // An empty folder is listed, because it may have replaced the original.
  return isCopied && names.length > 0 ? below : [`${path} ${stats.mode}`, ...below];
}
