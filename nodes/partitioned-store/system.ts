/**
 * The system `partitioned-store`: keys partitioned among nodes, and transactions across all of
 * them.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import type { NodeStatus, System } from '../../src/core/seams/system.ts';
import { allKnowOneLeader } from '../kit/one-leader.ts';
import type { PatternName } from '../patterns/registry.ts';
import { hostClientEnv } from '../sdk/host/client-env.ts';
import { demoCalm } from '../demo-calm.ts';
import { valueLengthMax } from '../kit/values.ts';
import { demoNodes } from '../demo-nodes.ts';
import { coreNodes, isCoreNode } from './layout.ts';
import { optionSamples, optionsHelp, promises, readOptions } from './options.ts';
import { nodeParts } from './parts.ts';
import { openClusterSession, type PartitionedStoreSession } from './session.ts';

/** The nodes run `.ts` files in a source checkout, and `.js` files in the built package. */
const extension = import.meta.url.endsWith('.ts') ? '.ts' : '.js';

export const partitionedStore: System<PartitionedStoreSession> = {
  name: 'partitioned-store',
  description: 'keys in partitions that move between nodes, with transactions over all of them',
  nodesMin: coreNodes.length + 1,
  offers: [
    'get',
    'put',
    'compare-and-set',
    'get-with-time',
    'put-with-time',
    'transact',
    'transact-with-time',
    'read-snapshot',
    'scan',
    'leave-cluster',
  ],
  patterns: [
    'fixed-partitions',
    'key-range-partitions',
    'consistent-core',
    'two-phase-commit',
    'hybrid-clock',
    'clock-bound-wait',
    'versioned-value',
    'write-ahead-log',
    'segmented-log',
  ] satisfies PatternName[],
  bugs: nodeParts.bugs,
  options: optionsHelp,
  samples: optionSamples,
  promises,
  varied: {
    'snapshot-after-entries': ['20', '1000'],
    'segment-bytes-max': ['1000', '100000'],
    partitions: ['3', '200'],
    'move-every-ms': ['100', '1000'],
  },
  rarePaths: { 'vanish.connections': ['stay'] },
  variedWorkloads: ['bank', 'write-skew'],
  valueBytesMax: valueLengthMax,
  failpoints: true,
  calm: (run) => demoCalm(partitionedStore, run),
  checkOptions: readOptions,
  ...demoNodes(new URL(`./main${extension}`, import.meta.url), settled),
  connect: (_, { client, node, nodes }) =>
    openClusterSession(client, {
      node,
      members: Object.keys(nodes) as NodeId[],
      envOf: (id) => hostClientEnv(nodes[id]!),
    }),
  withoutClients: coreNodes,
};

/** The core has a leader, and each data node has a map of all partitions. */
function settled(statuses: readonly NodeStatus[], nodes: number): boolean {
  const core = statuses.filter(({ node }) => isCoreNode(node));
  const dataNodes = statuses.filter(({ node }) => !isCoreNode(node));
  return (
    statuses.length === nodes &&
    allKnowOneLeader(core, core.length) &&
    dataNodes.every(({ generation }) => generation > 0)
  );
}
