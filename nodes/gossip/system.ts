/** The system `gossip`: nodes without a leader that exchange membership and updates. */
import type { System } from '../../src/core/seams/system.ts';
import type { PatternName } from '../patterns/registry.ts';
import { hostClientEnv } from '../sdk/host/client-env.ts';
import { demoCalm } from '../demo-calm.ts';
import { valueLengthMax } from '../kit/values.ts';
import { demoNodes } from '../demo-nodes.ts';
import { optionSamples, optionsHelp, readOptions } from './options.ts';
import { nodeParts } from './parts.ts';
import { promises } from './promises.ts';
import { openSession, type GossipSession } from './session.ts';

/** The nodes run `.ts` files in a source checkout, and `.js` files in the built package. */
const extension = import.meta.url.endsWith('.ts') ? '.ts' : '.js';

export const gossip: System<GossipSession> = {
  name: 'gossip',
  description: 'membership, sets and registers that spread from node to node, without a leader',
  nodesMin: 1,
  offers: ['add-to-set', 'read-set', 'put', 'get', 'members', 'suspected-nodes', 'leave-cluster'],
  promises,
  workload: 'set',
  patterns: ['gossip-dissemination'] satisfies PatternName[],
  bugs: nodeParts.bugs,
  options: optionsHelp,
  samples: optionSamples,
  // Campaigns (runs over many seeds) try these option values, and those of `rarePaths`.
  varied: { 'fan-out': ['1', '3'], 'snapshot-after-entries': ['10'] },
  rarePaths: {
    'update-entries-max': ['10'],
    'segment-bytes-max': ['1000'],
    'vanish.connections': ['stay'],
  },
  variedWorkloads: ['convergence', 'membership', 'detection'],
  valueBytesMax: valueLengthMax,
  failpoints: true,
  calm: (run) => demoCalm(gossip, run, { agreeWithinSeconds: 8 }),
  checkOptions: readOptions,
  ...demoNodes(
    new URL(`./main${extension}`, import.meta.url),
    // The cluster is ready when every node knows all members; `generation` is their number.
    (statuses, nodes) =>
      statuses.length === nodes && statuses.every(({ generation }) => generation === nodes),
  ),
  stallSecondsMax: () => 10,
  connect: (address, { client }) => openSession(hostClientEnv(address), client),
  leaderless: true,
};
