/** The options of the system `quorum-store`, as `--option NAME=VALUE` sets them. */
import { usageError } from '../../src/core/errors.ts';
import { logBounds } from '../kit/log-bound.ts';
import { wholeNumberOptions } from '../kit/options.ts';

const table = wholeNumberOptions({
  'read-quorum': {
    default: 0,
    min: 0,
    description: 'how many replicas a read waits for; 0 for a majority',
    samples: [3, 5],
  },
  'write-quorum': {
    default: 0,
    min: 0,
    description: 'how many replicas a write waits for; 0 for a majority',
    samples: [3, 5],
  },
  'quorum-timeout-ms': {
    default: 750,
    description: 'how long a read or a write waits for its replicas, each time that it asks them',
    samples: [100, 5000],
  },
  'anti-entropy-ms': {
    default: 200,
    description: 'how often a node compares its keys with another node, where versions are vectors',
    samples: [20, 2000],
    togetherWith: { versions: 'vector' },
  },
  'waiting-requests-max': {
    default: 4096,
    description: 'the most outstanding requests to replicas in one node',
    samples: [20],
  },
  ...logBounds,
});

export type Options = ReturnType<typeof readOptions>;

const versions = ['lamport', 'vector'] as const;

export const optionsHelp: Readonly<Record<string, string>> = {
  ...table.help,
  versions:
    'lamport for a store that waits for majorities; vector for one that needs a single replica and merges later (default lamport)',
};

/** Sample values of every option; see `System`. */
export const optionSamples: readonly Readonly<Record<string, string>>[] = [
  ...table.samples,
  { versions: 'vector' },
];

/** All options, with defaults for those not given; throws a usage error for invalid values. */
export function readOptions(given: Readonly<Record<string, string>>) {
  const { versions: name = 'lamport' } = given;
  const chosen = versions.find((each) => each === name);
  if (chosen === undefined)
    throw usageError(`--option versions is "${name}", not ${versions.join(' or ')}`);
  const singleReplica = { 'read-quorum': '1', 'write-quorum': '1' };
  return {
    ...table.read(chosen === 'vector' ? { ...singleReplica, ...given } : given),
    versions: chosen,
  };
}

/**
 * The system's guarantees, as options for the workloads that check them. With vectors they are
 * weaker than the default: replicas converge later, and show one of several concurrently written
 * values.
 *
 * Read and write quorums that are too small to overlap do not weaken the claim. That is deliberate,
 * so that a test reports the anomalies that they cause.
 */
export const promises = (given: Readonly<Record<string, string>>): Record<string, string> =>
  readOptions(given).versions === 'vector'
    ? { 'stale-ms-max': 'unlimited', guarantees: 'monotonic-writes' }
    : {};

const quorums = ['read-quorum', 'write-quorum'] as const;

/** Also throws a usage error for a quorum that is larger than the number of nodes. */
export function checkOptions(given: Readonly<Record<string, string>>, nodes: number): void {
  const options = readOptions(given);
  const tooLarge = quorums.find((name) => options[name] > nodes);
  if (tooLarge === undefined) return;
  throw usageError(
    `--option ${tooLarge} is ${options[tooLarge]}, and there are ${nodes} nodes`,
    `--option ${tooLarge}=${nodes}`,
  );
}

/** Whether quorums were configured, so that a majority of the nodes may not be enough. */
export const asksForQuorums = (given: Readonly<Record<string, string>>): boolean =>
  quorums.some((name) => Number(given[name] ?? 0) !== 0);
