/**
 * The options of the system `replicated-log`, as `--option NAME=VALUE` sets them.
 *
 * The election timeout is many heartbeats long, so that a node that the host suspends for a moment
 * is not suspected, and short enough that a new leader serves within two seconds.
 */
import { usageError } from '../../src/core/errors.ts';
import { logBounds } from '../kit/log-bound.ts';
import { wholeNumberOptions } from '../kit/options.ts';

const table = wholeNumberOptions({
  'heartbeat-ms': {
    default: 75,
    description: 'how often the leader sends a heartbeat',
    samples: [10, 200],
  },
  'election-timeout-ms-min': {
    default: 450,
    min: 2,
    description: 'the shortest silence of the leader after which a follower starts an election',
    samples: [250, 900],
  },
  'election-timeout-ms-max': {
    default: 900,
    min: 2,
    description:
      'the longest such silence; also how long a leader stays leader without replies from a quorum',
    samples: [450, 3000],
  },
  'suspect-at-phi': {
    default: 0,
    min: 0,
    description:
      'suspect the leader at this phi of the phi-accrual detector; 0 for a fixed timeout',
    samples: [2, 12],
  },
  'peer-heartbeat-ms': {
    default: 200,
    description: 'how often every node sends a heartbeat to every other',
    samples: [20, 400],
  },
  'peer-timeout-ms': {
    default: 1000,
    min: 2,
    description: 'the silence after which a node suspects another one',
    samples: [600, 4000],
  },
  'request-expiry-ms': {
    // Longer than an election, so that a request survives one; short enough that a leader without a
    // quorum does not keep its clients waiting for long.
    default: 1500,
    description: 'how long a request waits in a node for its response',
    samples: [200, 10_000],
  },
  'queued-requests-max': {
    default: 1024,
    description: 'the maximum length of the update queue',
    samples: [1, 20],
  },
  'waiting-requests-max': {
    default: 4096,
    description: 'the most requests that wait in one node for their responses',
    samples: [1, 20],
  },
  'batch-entries-max': {
    default: 256,
    description: 'the most entries in one append',
    samples: [1, 8],
  },
  'requests-in-flight-max': {
    default: 16,
    description:
      'the most outstanding requests to one peer, appends and forwarded batches each; 1 for one at a time',
    samples: [1, 2],
  },
  'request-batch-max': {
    default: 64,
    description: 'the most requests that a follower forwards to the leader in one batch',
    samples: [1, 4],
  },
  'request-linger-ms': {
    // Requests are batched anyway while the maximum number of batches is in flight.
    default: 0,
    min: 0,
    description: 'how long a request waits for others to be forwarded with it',
    samples: [1, 100],
  },
  'log-entries-max': {
    default: 2_000_000,
    // With less room, the last batch may fill the log, and stays until another one is written.
    min: 100,
    description:
      'how many entries the log may hold; changes are refused until a snapshot replaces old ones',
    samples: [100, 1000],
  },
  ...logBounds,
  'snapshot-after-ms': {
    default: 0,
    min: 0,
    description: 'a snapshot is also taken when the last one is this old; 0 for never',
    samples: [50, 1000],
  },
  'entries-kept-below-snapshot': {
    default: 20_000,
    min: 0,
    description:
      'how many entries stay in the log below a snapshot, for followers that lag a little',
    samples: [0, 5],
    togetherWith: { 'snapshot-after-entries': '20' },
  },
  'reply-kept-for-entries': {
    default: 100_000,
    description:
      "for how many log entries a silent client's last reply is kept; a later retry takes effect again",
    samples: [1000, 5000],
  },
  'read-stale-ms-max': {
    default: 0,
    min: 0,
    description: 'how old the state may be that a follower serves reads from; 0 for any age',
    samples: [50, 500],
    togetherWith: { reads: 'follower' },
  },
  retries: {
    default: 0,
    min: 0,
    description: 'how many times a client retries a request, each time at the next node',
    samples: [1, 5],
  },
  'retry-after-ms': {
    default: 300,
    description: 'how long a client waits for a response before it sends the request again',
    samples: [50, 1000],
    togetherWith: { retries: '3' },
  },
  'watch-events-max': {
    default: 10_000,
    description: 'how many of the last changes are kept for watches that are resumed',
    samples: [1, 20],
  },
  'lease-duration-ms': {
    // Clients rely on a lease for three quarters of this time, which still outlasts an election.
    default: 3000,
    min: 100,
    description: 'how long a lease lasts after its last renewal',
    samples: [100, 20_000],
  },
  'leases-max': {
    default: 10_000,
    description: 'how many leases there may be at once; more are refused',
    samples: [100],
  },
});

export type Options = ReturnType<typeof readOptions>;

const reads = ['leader', 'follower'] as const;

export const optionsHelp: Readonly<Record<string, string>> = {
  ...table.help,
  reads:
    'who serves reads: the leader, or any follower that has applied all that the client has seen (default leader)',
};

/** Sample values of every option; see `System`. */
export const optionSamples: readonly Readonly<Record<string, string>>[] = [
  ...table.samples,
  { reads: 'follower' },
];

/** All options, with defaults for those not given; throws a usage error for invalid values. */
export function readOptions(given: Readonly<Record<string, string>>) {
  const options = table.read(given);
  const [min, max] = ['election-timeout-ms-min', 'election-timeout-ms-max'] as const;
  if (options[min] > options[max])
    throw usageError(`--option ${min}=${options[min]} is above ${max}, which is ${options[max]}`);
  const { reads: name = 'leader' } = given;
  const chosen = reads.find((each) => each === name);
  if (chosen === undefined)
    throw usageError(`--option reads is "${name}", not ${reads.join(' or ')}`);
  return { ...capToLogLimit(options), reads: chosen };
}

/** Smaller than any entry on disk. */
const entryBytesMin = 40;

/**
 * Caps the sizes of snapshot interval, kept entries, batches and segments to a quarter of
 * `log-entries-max` each. The log shrinks only by whole segments below a snapshot, so with larger
 * sizes it could fill up before it can shrink.
 */
function capToLogLimit(options: ReturnType<typeof table.read>): typeof options {
  const quarter = Math.floor(options['log-entries-max'] / 4);
  const atMost = (name: keyof typeof options, max: number) => ({
    [name]: Math.min(options[name], max),
  });
  return {
    ...options,
    ...atMost('snapshot-after-entries', quarter),
    ...atMost('entries-kept-below-snapshot', quarter),
    ...atMost('batch-entries-max', quarter),
    ...atMost('segment-bytes-max', quarter * entryBytesMin),
  };
}
