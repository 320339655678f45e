/**
 * The `set` workload: elements are added to sets and never removed; every set is read repeatedly.
 *
 * Detects lost updates, stale reads, and acknowledged additions that vanish. Nothing that spans
 * keys is checked.
 */
import { returns, type CallTable } from '../src/core/seams/calls.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import { route } from '../src/core/generator/route.ts';
import { recoveryAttempts, readEveryKey, readOf, operationsOnKeys } from './objects.ts';
import { appended, listIn, readModifyWrite } from './read-modify-write.ts';
import { readersApart } from './readers-apart.ts';
import { swapCalls, type SwapCalls } from './register-calls.ts';
import { promisedReads } from './stale-reads.ts';

export interface SetCalls {
  'add-to-set'(set: string, element: number, signal: AbortSignal): Promise<void>;
  'read-set'(set: string, signal: AbortSignal): Promise<readonly number[]>;
}

const calls: CallTable<SetCalls> = {
  'add-to-set': {
    takes: 'set, element',
    description: 'adds the element',
    returns: returns.nothing,
  },
  'read-set': {
    takes: 'set',
    description: 'reads all elements, in any order',
    readOnly: true,
    returns: returns.numbers,
  },
};

export const set = {
  name: 'set',
  description: 'elements added to sets, each set read whole: none may be lost or seen late',
  options: {
    'stale-ms-max':
      'for how long reads may miss an element after it was added (default 0, or what the system promises); read-after-write if only acknowledged adds count, unlimited if only the final reads need all',
  },
  calls,

  /**
   * For systems without sets: one register holds the whole set, and is changed by compare-and-set.
   * A lost write then also removes older elements.
   */
  substitute: {
    calls: swapCalls,
    build: (session: SwapCalls): SetCalls => ({
      async 'add-to-set'(key, element, signal) {
        await readModifyWrite(session, key, signal, (value) => ({
          to: appended(value, element),
          result: element,
        }));
      },
      'read-set': async (key, signal) => listIn(await session.get(key, signal)),
    }),
  },
  // Clients keep no state between operations, so their sessions may be replaced at any time.
  poolsSessions: true,
  // The checks stay valid if any of the writes are left out.
  mayOmitWrites: true,
  loadCalls: ['add', 'read'],

  // `readersApart` gives the reads to one half of the clients and the adds to the other.
  generator: ({ random }) =>
    route(
      readersApart,
      operationsOnKeys(random, (drawn, n) =>
        drawn.chance(0.5) ? { f: 'read', value: null } : { f: 'add', value: n },
      ),
    ),

  // Runs after the faults are healed, to find out when the system works again.
  recovery: ({ random, concurrency }, thread) =>
    recoveryAttempts(random, { concurrency }, thread, (value) => ({ f: 'add', value })),

  finalReads: ({ random }, keys) => readEveryKey(random, keys),
  readOf,
  readsEveryKey: true,
  finalWrite: (key, value) => ({ f: 'add', key, value }),

  client: (session) => ({
    read: ({ key }, signal) => session['read-set'](String(key), signal),
    async add({ key, value }, signal) {
      await session['add-to-set'](String(key), Number(value), signal);
      return value;
    },
  }),

  checks(options) {
    const reads = promisedReads(options);
    if (reads === 'eventual')
      return [
        { checker: 'set-full', options: { eventual: true } },
        { checker: 'converged', options: { anyOrder: true } },
      ];
    const staleness = {
      staleIsViolation: true,
      ...(reads === 'read-after-write' && { acknowledgedOnly: true }),
      ...(typeof reads === 'object' && reads),
    };
    return [{ checker: 'set-full', options: staleness }];
  },
} satisfies Workload<SetCalls>;
