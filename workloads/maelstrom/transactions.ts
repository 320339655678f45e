/**
 * Maelstrom's `txn-list-append` and `txn-rw-register` workloads, checked for an isolation level.
 */
import type { CallReturnType } from '../../src/core/seams/calls.ts';
import { once } from '../../src/core/generator/operations.ts';
import { countOf } from './options.ts';
import { drawnFromPool, poolOptions, poolSizeOf } from './key-pool.ts';
import { call, type MaelstromWorkload, maelstromWorkload } from './requests.ts';

type Step = readonly [f: string, key: number, value: unknown];

/** Defines one of the two workloads. `write` is the function of its writing steps. */
const transactions = (
  name: string,
  description: string,
  write: 'append' | 'w',
  checker: string,
): MaelstromWorkload =>
  maelstromWorkload(name, {
    description,
    options: {
      ...poolOptions,
      'max-txn-length': 'the most reads and writes in a transaction [4]',
      'consistency-models': 'the isolation levels to check, comma-separated [strict-serializable]',
    },
    generator({ random, options }) {
      const lengthMax = countOf(options, 'max-txn-length', 4);
      return drawnFromPool(random, options, (pool, drawn) => ({
        f: 'txn',
        value: Array.from({ length: drawn.integer(1, lengthMax) }, () =>
          drawn.chance(0.5) ? ['r', pool.key(), null] : [write, ...pool.write()],
        ),
      }));
    },
    // A short probe of whether the system works: each kind of operation once.
    trial: (unique) =>
      once({
        f: 'txn',
        value: [
          [write, unique, 1],
          ['r', unique, null],
        ],
      }),
    client: (session) => ({
      async txn({ value }, signal) {
        const expected = { txn: completionOf(value as Step[], write) };
        const response = await call(session, { type: 'txn', txn: value }, expected, signal);
        return response['txn'];
      },
    }),
    checks(options) {
      // Refuses invalid values before the run starts.
      poolSizeOf(options);
      countOf(options, 'max-txn-length', 4);
      const levels = new Set((options['consistency-models'] ?? 'strict-serializable').split(','));
      return Array.from(levels, (level) => ({
        checker,
        // For registers, `wfr` (writes follow reads) lets the checker order a write after the
        // version that its transaction read.
        options: { consistency: level.trim(), ...(write === 'w' && { keys: 'wfr' }) },
      }));
    },
  });

/** Validates that a response repeats the requested steps, with a result in each read. */
const completionOf = (requested: readonly Step[], write: string): CallReturnType => ({
  description: `the steps of the request with ${write === 'w' ? 'a value' : 'a list'} or null in each read, as in ${JSON.stringify(requested)}`,
  accepts: (steps) =>
    Array.isArray(steps) &&
    steps.length === requested.length &&
    requested.every(([f, key, value], i) => {
      const step: unknown = steps[i];
      if (!Array.isArray(step) || step.length !== 3 || step[0] !== f || step[1] !== key)
        return false;
      // A register read may return anything, and a list read a list or null. A write repeats its
      // value.
      return f === 'r'
        ? write === 'w' || step[2] === null || Array.isArray(step[2])
        : step[2] === value;
    }),
});

export const txnListAppend = transactions(
  'txn-list-append',
  'transactions that append to lists and read them',
  'append',
  'list-append',
);

export const txnRwRegister = transactions(
  'txn-rw-register',
  'transactions that write registers and read them',
  'w',
  'rw-register',
);
