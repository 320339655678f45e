/**
 * The `convergence` workload: registers that are written and read at every node, checked for equal
 * results at the end.
 *
 * For stores that replicate asynchronously: under load each node may respond from its own state,
 * but once the cluster has settled all results must be equal. Does not detect writes that all nodes
 * have lost, or stale reads under load.
 */
import type { CallTable } from '../src/core/seams/calls.ts';
import type { Value } from '../src/core/seams/system.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import { operationsOnKeys, readEveryKey, readOf, recoveryAttempts } from './objects.ts';
import { registerCalls, type RegisterCalls } from './register-calls.ts';

export type ConvergenceCalls = Pick<RegisterCalls, 'get' | 'put'>;
const calls: CallTable<ConvergenceCalls> = { get: registerCalls.get, put: registerCalls.put };

export const convergence = {
  name: 'convergence',
  description: 'registers written at every node: at the end all nodes return the same results',
  options: {},
  calls,

  // Uses a few keys at a time. `n` counts a key's operations, so its written values are unique.
  generator: ({ random }) =>
    operationsOnKeys(random, (drawn, n) =>
      drawn.chance(0.5) ? { f: 'read', value: null } : { f: 'write', value: n },
    ),

  // Runs after the faults are healed, to find out when the system works again.
  recovery: ({ random, concurrency }, thread) =>
    recoveryAttempts(random, { concurrency }, thread, (value) => ({ f: 'write', value })),

  finalReads: ({ random }, keys) => readEveryKey(random, keys),
  readOf,
  readsEveryKey: true,
  finalWrite: (key, value) => ({ f: 'write', key, value }),

  client: (session) => ({
    read: ({ key }, signal) => session.get(String(key), signal),
    async write({ key, value }, signal) {
      await session.put(String(key), value as Value, signal);
      return value;
    },
  }),

  checks: () => [{ checker: 'converged' }],
} satisfies Workload<ConvergenceCalls>;
