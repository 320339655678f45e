/** Which version each node runs. A change applies when the node is started again. */
import type { NodeId } from '../core/model/ids.ts';
import type { Version, Versions } from '../core/seams/runtime.ts';

export function nodeVersions(): Versions {
  const versions = new Map<NodeId, Version>();
  return {
    of: (node) => versions.get(node) ?? 'current',
    set: (node, version) => void versions.set(node, version),
  };
}
