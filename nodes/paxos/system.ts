/** The system `paxos`: linearizable registers over a log that is decided slot by slot. */
import type { System } from '../../src/core/seams/system.ts';
import type { RegisterSession } from '../../workloads/register-calls.ts';
import { allKnowOneLeader } from '../kit/one-leader.ts';
import type { PatternName } from '../patterns/registry.ts';
import { hostClientEnv } from '../sdk/host/client-env.ts';
import { demoCalm } from '../demo-calm.ts';
import { valueLengthMax } from '../kit/values.ts';
import { demoNodes } from '../demo-nodes.ts';
import { optionSamples, optionsHelp, readOptions } from './options.ts';
import { nodeParts } from './parts.ts';
import { openPaxosSession } from './session.ts';

/** The nodes run `.ts` files in a source checkout, and `.js` files in the built package. */
const extension = import.meta.url.endsWith('.ts') ? '.ts' : '.js';

export const paxos: System<RegisterSession> = {
  name: 'paxos',
  description: 'linearizable registers over a log of Paxos decisions with a stable proposer',
  nodesMin: 1,
  offers: ['get', 'put', 'compare-and-set'],
  patterns: ['paxos'] satisfies PatternName[],
  bugs: nodeParts.bugs,
  options: optionsHelp,
  samples: optionSamples,
  varied: { 'snapshot-after-entries': ['20', '1000'], 'values-kept': ['64', '1000'] },
  rarePaths: { 'segment-bytes-max': ['1000'], 'vanish.connections': ['stay'] },
  variedWorkloads: ['decree', 'counter'],
  valueBytesMax: valueLengthMax,
  failpoints: true,
  calm: (run) => demoCalm(paxos, run),
  checkOptions: readOptions,
  ...demoNodes(new URL(`./main${extension}`, import.meta.url), allKnowOneLeader),
  // The cluster may make no progress for ten election timeouts, or ten seconds if that is longer.
  stallSecondsMax: (given) =>
    Math.max(10, (10 * readOptions(given)['election-timeout-ms-max']) / 1000),
  connect: (address, { client }) => openPaxosSession(hostClientEnv(address), client),
};
