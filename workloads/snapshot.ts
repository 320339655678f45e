/**
 * The `snapshot` workload: registers that are written together, and read together as of a
 * timestamp.
 *
 * Detects snapshots that contain part of a transaction, and those that return another state when
 * they are repeated. For stores that keep old versions. Whether the newest snapshot is recent
 * enough is not checked: see `register`.
 */
import { fail } from '../src/core/seams/client.ts';
import { returns, type CallTable } from '../src/core/seams/calls.ts';
import type { Value } from '../src/core/seams/system.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import { workloadRefusals } from '../src/core/model/workload-refusals.ts';
import { operationsOnKeys, readEveryKey, readOf, recoveryAttempts } from './objects.ts';
import { withIsolationLevel, type TransactionCalls } from './transactions.ts';

export interface SnapshotRead {
  readonly time: number;
  /** One per key, in order. */
  readonly values: readonly Value[];
}

export interface SnapshotCalls extends TransactionCalls {
  /** Reads the keys at `time`, taken from an earlier snapshot; null reads the current state. */
  'read-snapshot'(
    keys: readonly string[],
    time: number | null,
    signal: AbortSignal,
  ): Promise<SnapshotRead>;
}

const calls: CallTable<SnapshotCalls> = {
  ...withIsolationLevel.calls,
  'read-snapshot': {
    takes: 'keys, time',
    description:
      'reads the keys as they were at a time; with null as they are, and returns the time',
    readOnly: true,
    returns: {
      description: '{ time, values: one for each key }',
      accepts: (result) => {
        const { time, values } = (result ?? {}) as Partial<SnapshotRead>;
        return returns.number.accepts(time) && Array.isArray(values);
      },
    },
  },
};

/** Each key of the workload stands for three registers, which are always written together. */
const registersOf = (key: unknown): readonly string[] =>
  ['a', 'b', 'c'].map((part) => `register-${String(key)}-${part}`);

export const snapshot = {
  name: 'snapshot',
  description: 'registers written together, and read as they were at a time, now and again later',
  options: {},
  calls,

  // A quarter of the operations write, a quarter read the current state, and half read an earlier
  // snapshot again. A few of those ask for a time far in the future instead.
  generator: ({ random }) =>
    operationsOnKeys(random, (drawn, n) => {
      const choice = drawn.integer(1, 4);
      if (choice === 1) return { f: 'write', value: n };
      if (choice === 2) return { f: 'read', value: null };
      return { f: 'read-again', value: drawn.chance(0.02) ? 'far ahead' : null };
    }),

  // Runs after the faults are healed, to find out when the system works again.
  recovery: ({ random, concurrency }, thread) =>
    recoveryAttempts(random, { concurrency }, thread, (value) => ({ f: 'write', value })),

  finalReads: ({ random }, keys) => readEveryKey(random, keys),
  readOf,
  readsEveryKey: true,
  finalWrite: (key, value) => ({ f: 'write', key, value }),

  client(session) {
    // By key, the time of this client's first snapshot, which `read-again` repeats.
    const times = new Map<unknown, number>();
    const read = async (key: unknown, at: number | null, signal: AbortSignal) => {
      const { time, values } = await session['read-snapshot'](registersOf(key), at, signal);
      if (!times.has(key)) times.set(key, time);
      return [time, values];
    };
    return {
      read: ({ key }, signal) => read(key, null, signal),
      async 'read-again'({ key, value }, signal) {
        const time = times.get(key);
        if (time === undefined) return fail(workloadRefusals.notReadYet);
        // The store must refuse a future time, or return the same state when that time has come.
        return read(key, value === 'far ahead' ? 2 * time : time, signal);
      },
      async write({ key, value }, signal) {
        const steps = registersOf(key).map((register) => ['w', register, Number(value)] as const);
        await session.transact(steps, signal);
        return value;
      },
    };
  },

  checks: () => [{ checker: 'snapshots' }],
} satisfies Workload<SnapshotCalls>;
