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
  // Option values that campaigns (runs over many seeds) try, because fixed options hide bugs.
  varied: { 'fan-out': ['1', '3'], 'snapshot-after-entries': ['10'] },
  // More such values, which make rarely run code common. Unlike those of `varied`, the selftest
  // does not draw them.
  rarePaths: {
    'update-entries-max': ['10'],
    'segment-bytes-max': ['1000'],
    // An option of the fault `vanish`, which ends a node without closing its connections. With
    // `stay`, such a connection is reset only when the host is back and the peer sends something.
    'vanish.connections': ['stay'],
  },
  variedWorkloads: ['convergence', 'membership', 'detection'],
  valueBytesMax: valueLengthMax,
  failpoints: true,
  // The performance bounds of a run without faults: the defaults of all demo systems, and all
  // nodes must have the same data within 8 seconds of the last write.
  calm: (run) => demoCalm(gossip, run, { agreeWithinSeconds: 8 }),
  checkOptions: readOptions,
  ...demoNodes(
    new URL(`./main${extension}`, import.meta.url),
    // The cluster is ready when every node knows all members. Gossip has no leader's generation,
    // so a node reports its member count in that field of its status.
    (statuses, nodes) =>
      statuses.length === nodes &&
      statuses.every(({ generation: memberCount }) => memberCount === nodes),
  ),
  // While a majority is up and connected, some operation must succeed at least every 10 seconds.
  stallSecondsMax: () => 10,
  connect: (address, { client }) => openSession(hostClientEnv(address), client),
  leaderless: true,
};
