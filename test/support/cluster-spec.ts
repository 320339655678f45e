/**
 * What a runtime is told to start, as a test needs it: three nodes with nothing planted, and
 * whatever the test changes.
 */
import { nodeIds, type NodeId } from '../../src/core/model/ids.ts';
import type { ClusterSpec } from '../../src/core/seams/runtime.ts';
import { topologyOf } from '../../src/core/model/topology.ts';

export type SpecChanges = Partial<ClusterSpec> & { readonly nodes?: readonly NodeId[] };

/** The spec of a cluster of the system, written below `runFolder`. */
export const clusterSpec = ({
  nodes = nodeIds(3),
  ...spec
}: Pick<ClusterSpec, 'system' | 'runFolder'> & SpecChanges): ClusterSpec => ({
  topology: topologyOf({ nodes: nodes.length }),
  seed: 's',
  bugs: [],
  options: {},
  images: {},
  readyTimeoutMs: 30_000,
  statusTimeoutMs: 2000,
  needs: [],
  keepDisks: false,
  ...spec,
});
