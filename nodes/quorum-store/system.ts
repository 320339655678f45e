/** The system `quorum-store`: registers and sets without a leader, read and written by quorums. */
import type { System } from '../../src/core/seams/system.ts';
import type { PatternName } from '../patterns/registry.ts';
import { hostClientEnv } from '../sdk/host/client-env.ts';
import { demoCalm } from '../demo-calm.ts';
import { valueLengthMax } from '../kit/values.ts';
import { demoNodes } from '../demo-nodes.ts';
import { asksForQuorums, checkOptions, optionSamples, optionsHelp, promises } from './options.ts';
import { nodeParts } from './parts.ts';
import { openSession, type QuorumStoreSession } from './session.ts';

/** The nodes run `.ts` files in a source checkout, and `.js` files in the built package. */
const extension = import.meta.url.endsWith('.ts') ? '.ts' : '.js';

export const quorumStore: System<QuorumStoreSession> = {
  name: 'quorum-store',
  description:
    'registers, sets and siblings without a leader: every node reads and writes them through quorums',
  nodesMin: 1,
  offers: [
    'get',
    'put',
    'add-to-set',
    'read-set',
    'get-with-time',
    'put-with-time',
    'read-siblings',
    'write-sibling',
    'delete-siblings',
  ],
  patterns: [
    'leaderless-quorum',
    'lamport-clock',
    'version-vector',
    'write-ahead-log',
    'segmented-log',
  ] satisfies PatternName[],
  bugs: nodeParts.bugs,
  options: optionsHelp,
  samples: optionSamples,
  promises,
  varied: { 'snapshot-after-entries': ['20', '1000'], 'segment-bytes-max': ['1000', '100000'] },
  rarePaths: { 'vanish.connections': ['stay'] },
  variedWorkloads: ['set'],
  valueBytesMax: valueLengthMax,
  failpoints: true,
  calm: (run) => demoCalm(quorumStore, run, { agreeWithinSeconds: 5 }),
  checkOptions,
  ...demoNodes(
    new URL(`./main${extension}`, import.meta.url),
    (statuses, nodes) => statuses.length === nodes,
  ),
  stallSecondsMax: (options) => (asksForQuorums(options) ? undefined : 10),
  connect: (address, { client }) => openSession(hostClientEnv(address), client),
  leaderless: true,
};
