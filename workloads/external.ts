/**
 * The `external` workload: transactions on registers, each with its timestamp, checked for whether
 * timestamps follow real time.
 *
 * Detects stores whose transactions get timestamps from clocks that disagree: a later transaction
 * then has an earlier timestamp, or a current read misses an acknowledged write. For stores that
 * return the timestamp of each transaction. Does not cover transactions that change several
 * registers: see `snapshot`.
 */
import type { CallTable } from '../src/core/seams/calls.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import { fromFunction } from '../src/core/generator/operations.ts';
import {
  drawKeys,
  readThenWrite,
  transaction,
  transactional,
  uniqueValue,
  type Step,
} from './transactions.ts';

export interface ExternalCalls {
  /** Runs the steps in one transaction, and returns its timestamp. */
  'transact-with-time'(steps: readonly Step[], signal: AbortSignal): Promise<TimedSteps>;
}

/** The steps with the values read, as returned by `transact`. */
export interface TimedSteps {
  readonly time: number;
  readonly steps: readonly Step[];
}

const calls: CallTable<ExternalCalls> = {
  'transact-with-time': {
    takes: 'steps',
    description:
      'runs the steps in one transaction; one that only reads sees the state of its time',
    returns: {
      description: '{ time, steps: with what was read }',
      accepts: (result) => {
        const { time, steps } = (result ?? {}) as Partial<TimedSteps>;
        return typeof time === 'number' && Array.isArray(steps) && steps.every(Array.isArray);
      },
    },
  },
};

export const external = {
  name: 'external',
  description: 'transactions on registers, each with a time: later ones have later times',
  options: {
    'clock-error-ms':
      'how much skew most clocks may have before the store may break that promise [any]',
    'times-follow':
      'real-time; or causes, if only the state of each time is promised (default real-time, or what the system promises)',
  },
  calls,
  keysOf: transactional.keysOf,
  finalReads: transactional.finalReads,
  readOf: transactional.readOf,
  readsEveryKey: true,
  finalWrite: (key, unique) => transaction(readThenWrite(String(key), unique)),

  // Of five transactions, two only read, one reads a key and writes it, and two write blindly.
  generator: ({ random }) =>
    fromFunction(random, (drawn, n) => {
      const keys = drawKeys(drawn, n, 'register');
      const [key] = keys as [string];
      const choice = drawn.integer(1, 5);
      if (choice <= 2) return transaction(keys.map((each) => ['r', each, null]));
      const value = uniqueValue(n, 0);
      return transaction(choice === 3 ? readThenWrite(key, value) : [['w', key, value]]);
    }),

  // Runs after the faults are healed, to find out when the system works again.
  recovery: ({ random, concurrency }, thread) =>
    fromFunction(random, (_, n) =>
      transaction(readThenWrite('register-recovery', uniqueValue(n * concurrency + thread, 0))),
    ),

  client: (session) => ({
    async txn({ value }, signal) {
      const { time, steps } = await session['transact-with-time'](value as readonly Step[], signal);
      return [time, steps];
    },
  }),

  checks({ 'clock-error-ms': errorMs, 'times-follow': follow }) {
    const options = {
      ...(errorMs === undefined ? {} : { clockErrorMs: Number(errorMs) }),
      ...(follow === undefined ? {} : { follow }),
    };
    const withOptions = Object.keys(options).length === 0 ? {} : { options };
    return [{ checker: 'external-times', ...withOptions }];
  },
} satisfies Workload<ExternalCalls>;
