/**
 * The `detection` workload: clients ask every node which others it suspects, while writes keep the
 * nodes busy.
 *
 * Detects dead nodes that are not suspected in time, and live ones that are suspected without a
 * reason. The nodes' reaction to a suspicion is not checked.
 */
import { returns, type CallTable } from '../src/core/seams/calls.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import { fromFunction } from '../src/core/generator/operations.ts';
import { sequence } from '../src/core/generator/sequence.ts';
import { sleep } from '../src/core/generator/time-limit.ts';
import { recoveryAttempts, recoveryKey } from './objects.ts';
import { registerCalls, type RegisterCalls } from './register-calls.ts';

export interface DetectionCalls extends Pick<RegisterCalls, 'put'> {
  /** Resolves to the nodes that the session's node suspects to be dead. */
  'suspected-nodes'(signal: AbortSignal): Promise<readonly string[]>;
}

const calls: CallTable<DetectionCalls> = {
  'suspected-nodes': {
    takes: '',
    description: "returns the nodes that the session's own node suspects to be dead",
    readOnly: true,
    returns: returns.texts,
  },
  put: registerCalls.put,
};

const keyCount = 5;
const finalQueryCount = 50;
/** How long a cluster has typically been settled when the final queries start. */
const settledSeconds = 2;
const waitSecondsMax = 50;

export const detection = {
  name: 'detection',
  description: 'failure detection: every dead node is suspected in time, and no live one',
  options: {
    'suspect-within-ms':
      'how soon all others must suspect a dead node, and trust a live one again (default 2000, or what the system promises)',
    'suspect-after-ms':
      'the shortest silence after which a node suspects another (default unknown, or what the system promises); a simulated network that causes longer ones makes wrong suspicions legal',
    'alive-every-ms': 'the interval between heartbeats (default 0, or what the system promises)',
  },
  calls,

  generator: ({ random }) =>
    fromFunction(random, (drawn, n) =>
      drawn.chance(0.5)
        ? { f: 'suspects', value: null }
        : { f: 'write', key: drawn.integer(1, keyCount), value: n },
    ),

  outageSecondsMin: ({ 'suspect-within-ms': withinMs = '2000' }) =>
    Math.min(Number(withinMs) / 1000 + 1, waitSecondsMax),

  // Runs after the faults are healed, to find out when the system works again.
  recovery: ({ random, concurrency }, thread) =>
    recoveryAttempts(
      random,
      { concurrency },
      thread,
      (value) => ({ f: 'write', value }),
      'suspects',
    ),

  /**
   * Queries the nodes at the end. If the allowed detection time is longer than the cluster has been
   * settled, it waits for that time and queries again.
   */
  finalReads({ random, options: { 'suspect-within-ms': withinMs = '0' } }) {
    const queries = fromFunction(random, (_, n) =>
      n < finalQueryCount ? { f: 'suspects', value: null } : undefined,
    );
    const waitSeconds = Math.min(Number(withinMs) / 1000, waitSecondsMax);
    return waitSeconds > settledSeconds
      ? sequence([queries, sleep(waitSeconds), queries])
      : queries;
  },

  client: (session) => ({
    suspects: (_, signal) => session['suspected-nodes'](signal),
    async write({ key, value }, signal) {
      await session.put(String(key ?? recoveryKey), Number(value), signal);
      return value;
    },
  }),

  checks(workloadOptions) {
    // Maps the options that were given to the checker's names for them.
    const options = Object.entries({
      withinMs: workloadOptions['suspect-within-ms'],
      timeoutMs: workloadOptions['suspect-after-ms'],
      heartbeatMs: workloadOptions['alive-every-ms'],
    }).flatMap(([name, ms]) => (ms === undefined ? [] : [[name, Number(ms)] as const]));
    return [
      {
        checker: 'detection',
        ...(options.length === 0 ? {} : { options: Object.fromEntries(options) }),
      },
    ];
  },
} satisfies Workload<DetectionCalls>;
