/** The inputs for a server's command and environment, the same in every runtime. */
import type { NodeId } from '../core/ids.ts';
import type { ClusterSpec } from '../core/seams/runtime.ts';
import type { ServerNode } from '../core/seams/system.ts';

/** `place` has the values that depend on the runtime. */
export const serverNode = (
  spec: ClusterSpec,
  id: NodeId,
  place: Pick<ServerNode, 'listenHost' | 'clientAddress' | 'dataFolder' | 'temporaryFolder'>,
): ServerNode => ({
  id,
  members: spec.topology.nodes,
  seed: `${spec.seed}/node/${id}`,
  options: spec.options,
  ...place,
});
