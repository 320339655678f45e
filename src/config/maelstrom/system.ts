/**
 * The built-in system `maelstrom`: a user's program that was written for Maelstrom and speaks JSON
 * on standard input and output. `src/runtimes/stdio` runs it.
 */
import { existsSync } from 'node:fs';
import { harnessError, usageError } from '../../core/errors.ts';
import type { Random } from '../../core/random.ts';
import type { StdioContext, StdioSettings } from '../../core/seams/stdio.ts';
import type { System } from '../../core/seams/system.ts';
import { shellWords } from '../../core/text/shell-words.ts';
import { soleRole } from '../../core/model/topology.ts';
import {
  numberFromOptions,
  type MaelstromOptions,
  wordOf,
} from '../../../workloads/maelstrom/options.ts';
import { neighboursOf, topologyNames } from './topologies.ts';

/** For each distribution, a random factor with a mean of 1. */
const latencies = {
  constant: () => 1,
  uniform: (random: Random) => 2 * random.fraction(),
  exponential: (random: Random) => -Math.log(1 - random.fraction()),
};

export const latencyNames = Object.keys(latencies) as readonly (keyof typeof latencies)[];

/** For each logging option, the stream that it prints to the terminal. */
const logs = { 'log-stderr': 'stderr', 'log-net-send': 'send', 'log-net-recv': 'recv' } as const;

const isOn = (options: MaelstromOptions, name: string): boolean =>
  wordOf(options, name, ['false', 'true']) === 'true';

/**
 * Reads and validates the options. `numberFromOptions` takes a default, a minimum and a maximum;
 * `wordOf` takes the valid words, of which the first is the default.
 */
function settingsOf({ options, workload, nodes }: StdioContext): StdioSettings {
  const { bin = '' } = options;
  if (bin.trim() === '')
    throw usageError(
      'the system maelstrom needs the program of its nodes',
      'dsp maelstrom test -w echo --bin ./node',
    );
  const meanMs = numberFromOptions(options, 'latency', 0, 0, 3_600_000);
  const shape = wordOf(options, 'latency-dist', latencyNames);
  const topology = neighboursOf(wordOf(options, 'topology', topologyNames), nodes);
  return {
    command: existsSync(bin) ? [bin] : shellWords(bin),
    latencyMs: (random) => meanMs * latencies[shape](random),
    keepsOrder: shape === 'constant' || meanMs === 0,
    greeting: workload === 'maelstrom-broadcast' ? { type: 'topology', topology } : undefined,
    echoed: new Set(
      Object.entries(logs).flatMap(([name, stream]) => (isOn(options, name) ? [stream] : [])),
    ),
  };
}

/** Stands in for the functions of a `System` that need a socket, which these nodes do not have. */
const noPorts = (): Promise<never> => Promise.reject(harnessError('these nodes have no ports'));

export const maelstrom: System = {
  name: 'maelstrom',
  description: 'your program for Maelstrom or Gossip Glomers, in any language (dsp maelstrom test)',
  nodesMin: 1,
  offers: ['request'],
  workload: 'maelstrom-echo',
  bugs: [],
  patterns: [],
  options: {
    bin: 'the program of a node, with any arguments',
    latency: 'the mean delay of a message between servers, in ms [0]',
    'latency-dist': `its distribution: ${latencyNames.join(', ')} [constant]`,
    topology: `the neighbours for broadcast: ${topologyNames.join(', ')} [grid]`,
    'first-node': 'the number in the name of the first node, 0 or 1 [0]',
    'log-stderr': "true: also print the nodes' logs",
    'log-net-send': 'true: print each message when it is sent',
    'log-net-recv': 'true: print each message when it arrives',
  },
  checkOptions: (options) => settingsOf({ options, workload: undefined, nodes: [] }),
  stdio: settingsOf,
  firstNode: (options) => (wordOf(options, 'first-node', ['0', '1']) === '0' ? 0 : 1),
  roles: {
    [soleRole]: {
      ports: { client: 0, peers: [0] },
      probe: { greets: false, ask: new Uint8Array() },
      status: noPorts,
      settled: (statuses, nodes) => statuses.length === nodes,
    },
  },
  capabilities: new Set([
    'nodes.kill',
    'nodes.pause',
    'links.blackhole',
    'links.disconnect',
    'links.delay',
    'messages.lose',
    'messages.duplicate',
  ]),
  sessions: { followLeader: false, pooled: false },
  leaderless: true,
  connect: noPorts,
};
