/**
 * The options of the system `paxos`. The default timeouts are many heartbeats long, and an election
 * ends within seconds.
 */
import { usageError } from '../../src/core/errors.ts';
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
    description: 'the shortest silence of the leader after which another member tries to lead',
    samples: [250, 900],
  },
  'election-timeout-ms-max': {
    default: 900,
    min: 2,
    description:
      'the longest such silence; also how long a leader stays leader without replies from a majority',
    samples: [450, 3000],
  },
  'request-expiry-ms': {
    default: 1500,
    description: 'how long a request waits in a node for its response',
    samples: [200, 10_000],
  },
  'queued-requests-max': {
    default: 1024,
    description: 'the most requests that wait for a slot of the log',
    samples: [1, 20],
  },
  'waiting-requests-max': {
    default: 4096,
    description: 'the most requests that wait in one node for their responses',
    samples: [1, 20],
  },
  'snapshot-after-entries': {
    default: 20_000,
    description: 'a snapshot replaces the journal whenever that has grown by this many entries',
    samples: [1, 20],
  },
  'values-kept': {
    default: 1000,
    min: 64,
    description:
      'how many chosen values a node keeps for others that lag; those that lag more get its state',
    samples: [64],
  },
  'segment-bytes-max': {
    default: 8_000_000,
    description: 'the size in bytes at which the journal continues in another file',
    samples: [1, 1000],
  },
  'reply-kept-for-slots': {
    default: 100_000,
    description:
      "for how many slots a silent client's last reply is kept; a later retry takes effect again",
    samples: [1000, 5000],
  },
});

export type Options = ReturnType<typeof readOptions>;

export const optionsHelp = table.help;

/** Sample values of every option; see `System`. */
export const optionSamples: readonly Readonly<Record<string, string>>[] = table.samples;

/** All options, with defaults for those not given; throws a usage error for invalid values. */
export function readOptions(given: Readonly<Record<string, string>>) {
  const options = table.read(given);
  const [min, max] = ['election-timeout-ms-min', 'election-timeout-ms-max'] as const;
  if (options[min] > options[max])
    throw usageError(`--option ${min}=${options[min]} is above ${max}, which is ${options[max]}`);
  return options;
}
