/** The options of the system `gossip`, as `--option NAME=VALUE` sets them. */
import { wholeNumberOptions } from '../kit/options.ts';

const table = wholeNumberOptions({
  'round-ms': {
    default: 100,
    description: 'how often a node probes another one and gossips',
    samples: [20, 500],
  },
  'fan-out': {
    default: 2,
    description: 'how many other nodes a node gossips with in each round',
    samples: [1, 4],
  },
  'probe-helpers': {
    default: 2,
    min: 0,
    description: 'how many other nodes are asked to probe a node that does not respond',
    samples: [0, 4],
  },
  'suspicion-rounds': {
    // Longer than it takes to reach the suspected node and to spread its refutation.
    default: 12,
    description: 'rounds a suspected node has to refute it',
    samples: [5, 30],
  },
  'update-entries-max': {
    default: 200,
    description: 'the most entries of one node in one message; others follow in later rounds',
    samples: [1, 10],
  },
  'queued-writes-max': {
    default: 1024,
    description: 'the most writes that wait for the disk of their node; more are refused',
    samples: [1, 20],
  },
  'snapshot-after-entries': {
    default: 10_000,
    description:
      "a snapshot of a node's own writes is taken whenever its log has grown by this many",
    samples: [1, 10],
  },
  'segment-bytes-max': {
    default: 1_000_000,
    description: 'the size in bytes at which the log continues in another file',
    samples: [1, 1000],
  },
});

export const optionsHelp = table.help;

/** Sample values of every option; see `System`. */
export const optionSamples: readonly Readonly<Record<string, string>>[] = table.samples;

export type Options = ReturnType<typeof readOptions>;

/** All options, with defaults for those not given; throws a usage error for invalid values. */
export const readOptions = (given: Readonly<Record<string, string>>) => table.read(given);
