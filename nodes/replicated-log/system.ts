/** The system `replicated-log`: a linearizable key-value store over a leader's replicated log. */
import type { System } from '../../src/core/seams/system.ts';
import { hostClientEnv } from '../sdk/host/client-env.ts';
import { allKnowOneLeader } from '../kit/one-leader.ts';
import type { PatternName } from '../patterns/registry.ts';
import { promises, stallSecondsMax } from './promises.ts';
import { demoCalm } from '../demo-calm.ts';
import { valueLengthMax } from '../kit/values.ts';
import { demoNodes } from '../demo-nodes.ts';
import { optionSamples, optionsHelp, readOptions } from './options.ts';
import { nodeParts } from './parts.ts';
import { nodesAfter } from '../kit/retries.ts';
import { openSession, type StoreSession } from './session.ts';

/** The nodes run `.ts` files in a source checkout, and `.js` files in the built package. */
const extension = import.meta.url.endsWith('.ts') ? '.ts' : '.js';

export const replicatedLog: System<StoreSession> = {
  name: 'replicated-log',
  description:
    "a linearizable key-value store over a leader's replicated log, with leases and watches",
  nodesMin: 1,
  offers: [
    'get',
    'put',
    'compare-and-set',
    'add-to-counter',
    'read-counter',
    'suspected-nodes',
    'lock',
    'unlock',
    'write-with-token',
    'write-key',
    'read-events',
  ],
  promises,
  patterns: [
    'leader-and-followers',
    'generation-clock',
    'high-water-mark',
    'write-ahead-log',
    'segmented-log',
    'low-water-mark',
    'quorum',
    'heartbeat',
    'singular-update-queue',
    'request-waiting-list',
    'single-socket-channel',
    'request-pipeline',
    'request-batch',
    'idempotent-receiver',
    'lease',
    'state-watch',
    'follower-reads',
  ] satisfies PatternName[],
  bugs: nodeParts.bugs,
  options: optionsHelp,
  samples: optionSamples,
  varied: { 'batch-entries-max': ['1', '8'], 'segment-bytes-max': ['1000', '100000'] },
  rarePaths: {
    'snapshot-after-entries': ['20', '200'],
    'entries-kept-below-snapshot': ['0', '5'],
    'request-linger-ms': ['5', '30'],
    'request-batch-max': ['2'],
    'requests-in-flight-max': ['2'],
    'watch-events-max': ['20'],
    'suspect-at-phi': ['8'],
    retries: ['3'],
    'vanish.connections': ['stay'],
  },
  variedWorkloads: ['queue', 'unique-ids'],
  valueBytesMax: valueLengthMax,
  failpoints: true,
  calm: (run) => demoCalm(replicatedLog, run),
  checkOptions: readOptions,
  ...demoNodes(new URL(`./main${extension}`, import.meta.url), allKnowOneLeader),
  stallSecondsMax,
  connect: (address, { client, node, nodes, options }) =>
    openSession(hostClientEnv(address), client, {
      options,
      others: nodesAfter(node, Object.keys(nodes)).map((id) => hostClientEnv(nodes[id]!)),
    }),
};
