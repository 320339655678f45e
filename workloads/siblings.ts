/**
 * The `siblings` workload: keys are written at every node, with the context of an earlier read or
 * blindly, in a store that keeps concurrent values.
 *
 * Detects acknowledged values that are lost although no write replaced them, replaced values that
 * return, and nodes that do not agree at the end. Stale reads under load are not detected.
 */
import { fail } from '../src/core/seams/client.ts';
import { returns, type CallTable } from '../src/core/seams/calls.ts';
import type { Workload, WorkloadContext } from '../src/core/seams/workload.ts';
import type { Generator, OperationSpec } from '../src/core/seams/generator.ts';
import type { Random } from '../src/core/random.ts';
import { eachThread } from '../src/core/generator/each-thread.ts';
import { operationStep, pending } from '../src/core/generator/step.ts';
import { workloadRefusals } from '../src/core/model/workload-refusals.ts';
import { onRecoveryKey, readEveryKey, readOf, recoveryAttempts } from './objects.ts';

/** The values of a key, and the context that a later write needs to replace exactly these. */
export interface SiblingValues {
  readonly values: readonly number[];
  /** In the store's own format; for a Riak client it is a vector clock. */
  readonly context: unknown;
}

export interface SiblingCalls {
  /** Resolves to all values that were not replaced; none if the key was never written. */
  'read-siblings'(key: string, signal: AbortSignal): Promise<SiblingValues>;
  /** Replaces the values returned by the read with this context; null replaces nothing. */
  'write-sibling'(key: string, value: number, context: unknown, signal: AbortSignal): Promise<void>;
  /** Removes the values returned by the read with this context. */
  'delete-siblings'?(key: string, context: unknown, signal: AbortSignal): Promise<void>;
}

const calls: CallTable<SiblingCalls> = {
  'read-siblings': {
    takes: 'key',
    description: 'reads all values that were not replaced, and a context to replace them',
    readOnly: true,
    returns: {
      description: '{ values: a list of numbers, context }',
      accepts: (result) =>
        returns.numbers.accepts((result as Partial<SiblingValues> | null)?.values),
    },
  },
  'write-sibling': {
    takes: 'key, value, context',
    description: 'replaces the values that were read with the context; null replaces nothing',
    returns: returns.nothing,
  },
  'delete-siblings': {
    takes: 'key, context',
    description: 'deletes what was read with the context',
    optional: true,
    returns: returns.nothing,
  },
};

export const siblings = {
  name: 'siblings',
  description:
    'concurrent values kept side by side: none lost unless replaced, and no replaced one comes back',
  options: {},
  calls,

  generator: (context) => eachThread(turns(context.random, deletesIn(context))),

  // Runs after the faults are healed, to find out when the system works again.
  recovery: ({ random, concurrency }, thread) =>
    recoveryAttempts(random, { concurrency }, thread, (value) => ({ f: 'blind-write', value })),

  // A short probe of whether the system works: each kind of operation once.
  trial: (context, unique) =>
    onRecoveryKey([
      { f: 'blind-write', value: unique },
      { f: 'read', value: null },
      ...(deletesIn(context) ? [{ f: 'delete', value: null }] : []),
      { f: 'write', value: unique + 1 },
    ]),

  finalReads: ({ random }, keys) => readEveryKey(random, keys),
  readOf,
  // There is no `finalWrite`, because a key may have as many siblings as the store allows.
  firstWrite: (key, value) => ({ f: 'blind-write', key, value }),
  readsEveryKey: true,

  client(session) {
    // By key, the context of this client's latest read.
    const contexts = new Map<string, unknown>();
    return {
      async read({ key }, signal) {
        const { values, context } = await session['read-siblings'](String(key), signal);
        contexts.set(String(key), context);
        return values;
      },
      async write({ key, value }, signal) {
        const name = String(key);
        if (!contexts.has(name)) return fail(workloadRefusals.notReadYet);
        await session['write-sibling'](name, Number(value), contexts.get(name), signal);
        return value;
      },
      async 'blind-write'({ key, value }, signal) {
        await session['write-sibling'](String(key), Number(value), null, signal);
        return value;
      },
      async delete({ key, value }, signal) {
        const name = String(key);
        if (!contexts.has(name)) return fail(workloadRefusals.notReadYet);
        if (session['delete-siblings'] === undefined) return fail(workloadRefusals.noDeletions);
        await session['delete-siblings'](name, contexts.get(name), signal);
        return value;
      },
    };
  },

  checks: () => [{ checker: 'siblings' }, { checker: 'converged', options: { anyOrder: true } }],
} satisfies Workload<SiblingCalls>;

/** A simulated run keeps the operations that its seed has always drawn. */
const deletesIn = ({ lacks = [], isReal }: WorkloadContext): boolean =>
  isReal !== true || !lacks.includes('delete-siblings');

/** The number of keys in use, and after how many turns a client moves on to others. */
const keysAtATime = 5;
const turnsPerKey = 8;
/** Makes written values unique across threads: a value is `n * threadsMax + thread`. */
const threadsMax = 10_000;

/**
 * The generator of one thread, from its n-th operation on. It waits while the thread is busy. A
 * turn is two operations on one key: usually a read, and then a change.
 */
function turns(random: Random, deletes: boolean, n = 0): Generator {
  const self: Generator = {
    step: ({ free: [thread] }) =>
      thread === undefined
        ? pending(self)
        : operationStep(
            operationOf(random, deletes, Number(thread), n),
            turns(random, deletes, n + 1),
          ),
    update: () => self,
  };
  return self;
}

/**
 * The n-th operation of a thread. One turn in five has no read, and so writes with the context of
 * an earlier one, which may be out of date.
 */
function operationOf(random: Random, deletes: boolean, thread: number, n: number): OperationSpec {
  const turn = Math.floor(n / 2);
  const drawn = random.fork(`${thread}/${turn}`);
  const key = Math.floor(turn / turnsPerKey) * keysAtATime + drawn.integer(0, keysAtATime - 1);
  const isFirst = n % 2 === 0;
  if (isFirst && drawn.chance(0.8)) return { f: 'read', key, value: null };
  // Of ten changes, two delete, two write without a context, and six write with one.
  const choice = drawn.fork(`change/${n}`).integer(1, 10);
  if (choice <= 2 && deletes) return { f: 'delete', key, value: null };
  return { f: choice <= 4 ? 'blind-write' : 'write', key, value: n * threadsMax + thread };
}
