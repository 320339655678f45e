/**
 * failed-call: one call of a node to its disk fails with an I/O error, and the next ones work.
 *
 * The node may exit, hang or refuse work, so healing restarts it in any case. It may not lose or
 * invent data, as it does if it takes a log that it cannot read for an empty one.
 */
import { z } from 'zod';
import { changesDisk, type DiskCall, diskCalls } from '../src/core/faults/crash-point.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { callFaultNemesis, callFaultsOf } from './call-fault.ts';
import { powerLoss } from './power-loss.ts';
import { reachPoint } from './reach-point.ts';
import { isReplicated } from './roles.ts';
import { switchField } from './schema/common.ts';

interface FailureFields {
  /** The nodes that do not promise to survive a power loss. Their failed sync drops nothing. */
  readonly keepingWrites?: readonly NodeId[];
  /**
   * A read fails on only the first target of each replicated role. A replica may discard a file
   * that it cannot read, and copy it from the others.
   */
  readonly sparesReplicas?: boolean;
}

export const failedCall = callFaultNemesis<FailureFields>({
  family: 'failed-call',
  description:
    'fails one file system call, such as an open, read, write, sync or rename, and restarts these nodes afterwards',
  calls: diskCalls.filter((call) => call !== 'line'),

  inject(cluster, targets, call, fault) {
    const { keepingWrites = [], sparesReplicas } = fault;
    const spared = sparesReplicas === true ? replicasToSpare(cluster, targets, call) : [];
    return reachPoint(cluster, targets, fault, async (node) =>
      spared.includes(node)
        ? undefined
        : callFaultsOf(cluster).failAt(node, call, !keepingWrites.includes(node)),
    );
  },

  async heal(cluster) {
    const faults = callFaultsOf(cluster);
    const end = async (node: NodeId): Promise<void> => {
      await cluster.nodes.kill(node);
      faults.forget('fail', node);
    };
    await Promise.all(faults.affected('fail').map(end));
    // Restarts every dead node.
    return powerLoss.heal(cluster);
  },

  fields: ({ node }) => ({
    keepingWrites: z.array(node).optional().describe('nodes whose failed sync drops nothing'),
    sparesReplicas: switchField('a read fails on only one node of each replicated role'),
  }),
});

function replicasToSpare(
  { topology }: Cluster,
  targets: readonly NodeId[],
  call: DiskCall,
): NodeId[] {
  if (changesDisk(call)) return [];
  return topology.roles
    .filter(isReplicated)
    .flatMap(({ nodes }) => targets.filter((node) => nodes.includes(node)).slice(1));
}
