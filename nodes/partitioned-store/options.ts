/** The options of the system `partitioned-store`, as `--option NAME=VALUE` sets them. */
import { usageError } from '../../src/core/errors.ts';
import { logBounds } from '../kit/log-bound.ts';
import { wholeNumberOptions } from '../kit/options.ts';

const table = wholeNumberOptions({
  partitions: {
    default: 32,
    description: 'how many partitions the keys are divided into',
    samples: [1, 200],
  },
  'split-keys-max': {
    default: 1000,
    description: 'a range with more keys is split, where partitions are ranges',
    samples: [5, 100],
    togetherWith: { partitions: 'ranges' },
  },
  'split-uses-max': {
    default: 1000,
    description:
      'a range whose keys are used more often in a second is split, where partitions are ranges',
    samples: [5, 100],
    togetherWith: { partitions: 'ranges' },
  },
  'prepare-timeout-ms': {
    default: 750,
    description: 'a transaction is aborted when not all its nodes have voted after this time',
    samples: [200, 5000],
  },
  'retry-ms': {
    default: 200,
    description: 'how long a vote or decision waits for its reply before it is sent again',
    samples: [20, 1000],
  },
  'clock-error-ms': {
    default: 10,
    min: 0,
    description: 'the maximum clock error of most nodes; for clock=bounded',
    samples: [0, 100],
    togetherWith: { clock: 'bounded' },
  },
  'clock-error-ms-max': {
    default: 250,
    description: 'a node whose clock may be wrong by more begins no transaction; for clock=bounded',
    samples: [100, 1000],
    togetherWith: { clock: 'bounded' },
  },
  'history-ms': {
    default: 60_000,
    min: 0,
    description: 'how long ago a snapshot can be read',
    samples: [1000, 5000],
  },
  'transactions-max': {
    default: 4096,
    description: 'the most transactions that a node coordinates, and the most that lock its keys',
    samples: [8, 100],
  },
  'move-every-ms': {
    default: 0,
    min: 0,
    description:
      'how often each node gives one of its partitions to another, so that moves are tried; 0 for never',
    samples: [100, 1000],
  },
  'lease-duration-ms': {
    default: 3000,
    min: 100,
    description: "how long a data node's lease in the core lasts after its last renewal",
    samples: [1000, 20_000],
  },
  ...logBounds,
});

export type Options = ReturnType<typeof readOptions>;

const clocks = ['hybrid', 'bounded'] as const;

export const optionsHelp: Readonly<Record<string, string>> = {
  ...table.help,
  partitions: `${table.help['partitions']}, by their hash; or ranges, for keys in their order`,
  clock:
    'hybrid for times that follow cause and effect; bounded for times that follow real time too, for which transactions wait (default hybrid)',
};

/** Sample values of every option; see `System`. */
export const optionSamples: readonly Readonly<Record<string, string>>[] = [
  ...table.samples,
  { partitions: 'ranges' },
  { clock: 'bounded' },
];

/**
 * All options, with defaults for those not given; throws a usage error for invalid values. A store
 * with ranges starts with one partition.
 */
export function readOptions(given: Readonly<Record<string, string>>) {
  const { clock: clockName = 'hybrid', partitions, ...others } = given;
  const clock = clocks.find((each) => each === clockName);
  if (clock === undefined)
    throw usageError(`--option clock is "${clockName}", not ${clocks.join(' or ')}`);
  const hasRanges = partitions === 'ranges';
  if (!hasRanges) checkHashOptions(given);
  const options = table.read(hasRanges ? { ...others, partitions: '1' } : given);
  if (clock === 'bounded') checkClockErrors(options);
  return { ...options, clock, hasRanges };
}

/** A node can never measure a clock error below the stated error of most clocks. */
function checkClockErrors(options: ReturnType<typeof table.read>): void {
  const [error, errorMax] = ['clock-error-ms', 'clock-error-ms-max'] as const;
  if (options[error] >= options[errorMax])
    throw usageError(
      `--option ${errorMax} is ${options[errorMax]}, and ${error} is ${options[error]}, so no node could begin a transaction`,
      `${errorMax}=${options[error] + 250}`,
    );
}

/** Refuses options of ranges if partitions are hashes. */
function checkHashOptions(given: Readonly<Record<string, string>>): void {
  const { partitions = '1' } = given;
  if (Number.isNaN(Number(partitions)))
    throw usageError(`--option partitions is "${partitions}", neither a whole number nor ranges`);
  const needless = Object.keys(given).find((name) => name.startsWith('split-'));
  if (needless !== undefined)
    throw usageError(
      `--option ${needless} is for ranges, and partitions are hashes`,
      'add --option partitions=ranges',
    );
}

/**
 * The system's guarantees, as options for workloads: whether timestamps follow real time, and the
 * maximum clock error if they do.
 */
export function promises(given: Readonly<Record<string, string>>): Record<string, string> {
  const { clock, 'clock-error-ms': errorMs } = readOptions(given);
  return clock === 'bounded' ? { 'clock-error-ms': String(errorMs) } : { 'times-follow': 'causes' };
}
