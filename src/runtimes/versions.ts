/** Tracks which version each node runs. A change takes effect at the node's next start. */
import type { NodeId } from '../core/model/ids.ts';
import type { Version, Versions } from '../core/seams/runtime.ts';

export function nodeVersions(): Versions {
  const versions = new Map<NodeId, Version>();
  return {
    of: (node) => versions.get(node) ?? 'current',
    set: (node, version) => void versions.set(node, version),
  };
}
