/** Derives the timing and limits of the replicated log's parts from the system's options. */
import { longestTimeoutMs } from '../kit/election-timeout.ts';
import { fixedTimeout, type SuspicionPolicy } from '../patterns/heartbeat/failure-detector.ts';
import { phiAccrual } from '../patterns/heartbeat/phi-accrual.ts';
import type { ReplicaLimits, ReplicaTiming } from '../patterns/leader-and-followers/member.ts';
import type { Env } from '../sdk/env.ts';
import type { Options } from './options.ts';

/** When to suspect the leader: after a fixed timeout, unless a phi is given. */
export function suspicion(env: Env, options: Options): SuspicionPolicy {
  const { election, heartbeatMs } = replicaTiming(options);
  const random = env.random.fork('suspicion');
  const suspectAtPhi = options['suspect-at-phi'];
  if (suspectAtPhi === 0) return fixedTimeout(random, election);
  return phiAccrual(env, random, {
    suspectAtPhi,
    gapsMax: 1000,
    gapMsExpected: heartbeatMs,
    deviationMsMin: heartbeatMs / 2,
    extraMsMax: election.timeoutMsMax - election.timeoutMsMin,
  });
}

/** Well below the largest frame, even if every entry has the maximum size. */
const batchBytesMax = 512 * 1024;

export function replicaTiming(options: Options): ReplicaTiming {
  return {
    heartbeatMs: options['heartbeat-ms'],
    election: {
      timeoutMsMin: options['election-timeout-ms-min'],
      timeoutMsMax: longestTimeoutMs(options),
    },
  };
}

export function replicaLimits(options: Options): ReplicaLimits {
  return {
    batch: { entriesMax: options['batch-entries-max'], bytesMax: batchBytesMax },
    entriesMax: options['log-entries-max'],
    queuedRequestsMax: options['queued-requests-max'],
  };
}

export const appendPipeline = (options: Options) => ({
  inFlightMax: options['requests-in-flight-max'],
  replyMsMax: options['election-timeout-ms-max'],
});

/**
 * For requests that a follower forwards. They wait for a reply as long as the requests of its
 * clients.
 */
export const forwardingLimits = (options: Options) => ({
  batch: { itemsMax: options['request-batch-max'], lingerMs: options['request-linger-ms'] },
  pipeline: {
    inFlightMax: options['requests-in-flight-max'],
    replyMsMax: options['request-expiry-ms'],
  },
});
