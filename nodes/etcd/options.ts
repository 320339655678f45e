/**
 * The system's options. etcd's own defaults (a heartbeat every 100 ms, elections after 1 to 2 s)
 * are for real networks; here a failed leader is replaced within about a second, and a node that
 * the host suspends for half a second is not suspected.
 */
import { usageError } from '../../src/core/errors.ts';
import { nearestHint } from '../../src/core/text/nearest.ts';
import { wholeNumberOptions } from '../kit/options.ts';

const numbers = wholeNumberOptions({
  'heartbeat-interval': {
    default: 50,
    description: 'milliseconds from one heartbeat of the leader to the next',
    samples: [20, 100],
  },
  'election-timeout': {
    default: 600,
    min: 5,
    description:
      'milliseconds of silence after which a follower starts an election; the actual timeout is random, up to twice that',
    samples: [300, 2000],
  },
  'snapshot-count': {
    default: 100,
    description:
      'entries from one snapshot to the next; a follower that lags by more needs a snapshot',
    samples: [20, 10_000],
  },
  'compaction-batch-limit': {
    default: 1000,
    description: 'revisions that a compaction removes in one transaction',
    samples: [10],
  },
  'backend-batch-limit': {
    default: 10_000,
    description: 'changes after which the database commits',
    samples: [1],
  },
});

const booleans = ['true', 'false'];

export interface EtcdOptions {
  readonly heartbeatMs: number;
  readonly electionTimeoutMs: number;
  readonly snapshotCount: number;
  readonly compactionBatchLimit: number;
  readonly backendBatchLimit: number;
  /** Whether the node that receives a read serves it from its own state. */
  readonly serializableReads: boolean;
}

/** The description of every option, for help and for rejecting unknown ones. */
export const optionsHelp: Readonly<Record<string, string>> = {
  ...numbers.help,
  'serializable-reads':
    'reads are served by one node alone, so a node that is cut off returns stale values (default false)',
};

/** Sample values of every option; see `System`. */
export const optionSamples: readonly Readonly<Record<string, string>>[] = [
  ...numbers.samples,
  { 'serializable-reads': 'false' },
];

/** The minimum that etcd itself accepts. */
const beatsPerTimeoutMin = 5;

/** All options, with defaults for those not given; throws a usage error for invalid values. */
export function readOptions(given: Readonly<Record<string, string>>): EtcdOptions {
  const {
    'heartbeat-interval': heartbeatMs,
    'election-timeout': electionTimeoutMs,
    'snapshot-count': snapshotCount,
    'compaction-batch-limit': compactionBatchLimit,
    'backend-batch-limit': backendBatchLimit,
  } = numbers.read(given);
  if (electionTimeoutMs < beatsPerTimeoutMin * heartbeatMs)
    throw usageError(
      `--option election-timeout is ${electionTimeoutMs}, less than ${beatsPerTimeoutMin} times heartbeat-interval, which is ${heartbeatMs}`,
      `election-timeout=${beatsPerTimeoutMin * heartbeatMs} is the least`,
    );
  const serializable = given['serializable-reads'] ?? 'false';
  if (!booleans.includes(serializable))
    throw usageError(
      `--option serializable-reads is "${serializable}", neither true nor false`,
      nearestHint(serializable, booleans),
    );
  return {
    heartbeatMs,
    electionTimeoutMs,
    snapshotCount,
    compactionBatchLimit,
    backendBatchLimit,
    serializableReads: serializable === 'true',
  };
}
