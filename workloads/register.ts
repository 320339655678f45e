/**
 * The `register` workload: independent linearizable registers under read, write and
 * compare-and-set.
 *
 * Detects stale reads, lost writes and split brain. Values are unique per key, so that most keys
 * are checked in linear time; a key ends after 120 operations, which keeps the hard ones small.
 * Nothing that spans keys is checked. If reads may be stale, their age is checked instead, and
 * sessions as in `session`.
 */
import type { CheckerSpec } from '../src/core/seams/checker.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import { route } from '../src/core/generator/route.ts';
import { recoveryAttempts, readEveryKey, readOf, overwriteOf } from './objects.ts';
import { readersApart } from './readers-apart.ts';
import { registerCalls, type RegisterCalls } from './register-calls.ts';
import {
  refusedWriteOf,
  registerClient,
  registerLoad,
  registerTrial,
} from './register-operations.ts';
import { session } from './session.ts';
import { promisedReads } from './stale-reads.ts';

export const register = {
  name: 'register',
  description:
    'independent registers under read, write and compare-and-set, checked for linearizability',
  options: {
    'stale-ms-max':
      'how old reads may be (default 0, or what the system promises), read-after-write or unlimited; unless it is 0, that age, session guarantees and causality are checked instead of linearizability',
  },
  calls: registerCalls,
  // Clients keep no state between operations, so their sessions may be replaced at any time.
  poolsSessions: true,
  // The checks stay valid if any of the writes are left out.
  mayOmitWrites: true,
  loadCalls: ['write', 'read', 'compare-and-set'],
  variesKeys: true,

  // `readersApart` gives the reads to one half of the clients and the writes to the other.
  generator: (context) => route(readersApart, registerLoad(context)),

  // Runs after the faults are healed, to find out when the system works again.
  recovery: ({ random, concurrency }, thread) =>
    recoveryAttempts(random, { concurrency }, thread, (value) => ({ f: 'write', value })),

  // A short probe of whether the system works: each kind of operation once.
  trial: registerTrial,

  finalReads: ({ random }, keys) => readEveryKey(random, keys),
  readOf,
  overwriteOf,
  refusedWriteOf,
  readsEveryKey: true,
  finalWrite: overwriteOf,

  client: registerClient,

  checks(options) {
    const reads = promisedReads(options);
    if (reads === 'linearizable')
      return [{ checker: 'linearizable', options: { model: 'cas-register' } }];
    // A promise of weaker reads must not weaken that of durability.
    const losses = options['keeps-writes']
      ? [{ checker: 'lost-commits', options: { values: 'single' } }]
      : [];
    const sessions: readonly CheckerSpec[] = [...session.checks(options), ...losses];
    if (reads === 'eventual') return [...sessions, { checker: 'converged' }];
    return [
      { checker: 'fresh-reads', ...(typeof reads === 'object' && { options: reads }) },
      ...sessions,
    ];
  },
} satisfies Workload<RegisterCalls>;
