/**
 * The `causal` workload: registers whose writes have timestamps, checked for whether these follow
 * cause and effect.
 *
 * Detects a logical clock that goes back, or that ignores received timestamps: a write then has an
 * older timestamp than one that its client had seen. Every client reads and writes all registers,
 * so causality spreads from client to client and from key to key. The distance between the
 * timestamps of unrelated writes is not checked.
 */
import { returns, type CallTable } from '../src/core/seams/calls.ts';
import type { Value } from '../src/core/seams/system.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import {
  operationsOnKeys,
  readEveryKey,
  readOf,
  overwriteOf,
  recoveryAttempts,
} from './objects.ts';
import { promisedReads } from './stale-reads.ts';

export interface CausalCalls {
  /** Resolves to the value with the timestamp of its write; 0 if it was never written. */
  'get-with-time'(key: string, signal: AbortSignal): Promise<readonly [Value, number]>;
  /** Resolves to the timestamp of the write. */
  'put-with-time'(key: string, value: Value, signal: AbortSignal): Promise<number>;
}

const calls: CallTable<CausalCalls> = {
  'get-with-time': {
    takes: 'key',
    description: 'reads the value and the logical time of its write',
    readOnly: true,
    returns: {
      description: '[value, time]',
      accepts: (result) =>
        Array.isArray(result) &&
        returns.value.accepts(result[0]) &&
        returns.number.accepts(result[1]),
    },
  },
  'put-with-time': {
    takes: 'key, value',
    description: 'writes the value and returns the logical time of the write',
    returns: returns.number,
  },
};

export const causal = {
  name: 'causal',
  description: 'registers whose writes have timestamps: each higher than those of all its causes',
  options: {
    'stale-ms-max':
      'how old reads may be (default 0, or what the system promises), or unlimited; above 0 only timestamps are checked',
  },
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
  overwriteOf,
  readsEveryKey: true,
  finalWrite: overwriteOf,

  client: (session) => ({
    read: ({ key }, signal) => session['get-with-time'](String(key), signal),
    write: async ({ key, value }, signal) => [
      value,
      await session['put-with-time'](String(key), value as Value, signal),
    ],
  }),

  // If reads may be stale, the checker judges only the timestamps.
  checks: (options) => [
    {
      checker: 'causal-times',
      ...(promisedReads(options) === 'linearizable' ? {} : { options: { timesAlone: true } }),
    },
  ],
} satisfies Workload<CausalCalls>;
