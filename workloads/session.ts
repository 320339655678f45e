/**
 * The `session` workload: registers that every client reads and writes, checked for the guarantees
 * of each client's session.
 *
 * Requires less than `register`, and so shows which guarantee a weaker system violates: a client
 * does not see its own write, sees an older value after a newer one, or sees an effect without its
 * cause in another register, if the system guarantees these. Clients stay with their node, unless
 * the system moves them. Does not detect staleness that no client can notice.
 */
import type { Workload } from '../src/core/seams/workload.ts';
import { recoveryAttempts, readEveryKey, readOf, overwriteOf } from './objects.ts';
import { registerCalls, type RegisterCalls } from './register-calls.ts';
import { registerClient, registerLoad, registerTrial } from './register-operations.ts';

export const session = {
  name: 'session',
  description:
    'registers read and written by every client, checked for session guarantees and causality',
  options: {
    guarantees:
      'the promised session guarantees, comma-separated (default all four and causality, or what the system promises)',
  },
  calls: registerCalls,
  // The checks stay valid if any of the writes are left out.
  mayOmitWrites: true,
  loadCalls: ['write', 'read', 'compare-and-set'],
  variesKeys: true,

  generator: registerLoad,

  // Runs after the faults are healed, to find out when the system works again.
  recovery: ({ random, concurrency }, thread) =>
    recoveryAttempts(random, { concurrency }, thread, (value) => ({ f: 'write', value })),

  // A short probe of whether the system works: each kind of operation once.
  trial: registerTrial,

  finalReads: ({ random }, keys) => readEveryKey(random, keys),
  readOf,
  overwriteOf,
  readsEveryKey: true,
  finalWrite: overwriteOf,

  client: registerClient,

  checks: ({ guarantees }: Readonly<Record<string, string>>) =>
    guarantees === undefined
      ? [{ checker: 'session-guarantees' }, { checker: 'causal' }]
      : [{ checker: 'session-guarantees', options: { guarantees: guarantees.split(',') } }],
} satisfies Workload<RegisterCalls>;
