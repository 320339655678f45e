/**
 * The `decree` workload: clients propose values for numbered slots, or read them; each slot gets
 * one value, and keeps it.
 *
 * Detects slots with two values, values that change or vanish, and values that were never proposed.
 * The first proposals of a slot compete; later operations check whether the choice is permanent.
 * The order of slots is not checked.
 */
import { returns, type CallTable } from '../src/core/seams/calls.ts';
import type { Value } from '../src/core/seams/system.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import { route } from '../src/core/generator/route.ts';
import { recoveryAttempts, operationsOnKeys, readEveryKey, readOf } from './objects.ts';
import { readersApart } from './readers-apart.ts';
import { swapCalls, type SwapCalls } from './register-calls.ts';
import { promisedReads } from './stale-reads.ts';

export interface DecreeCalls {
  /** Resolves to the slot's chosen value, which may be another one. */
  'propose-decree'(slot: string, value: number, signal: AbortSignal): Promise<Value>;
  'read-decree'(slot: string, signal: AbortSignal): Promise<Value>;
}

const calls: CallTable<DecreeCalls> = {
  'propose-decree': {
    takes: 'slot, value',
    description: 'proposes the value for the slot, and returns the value that is chosen',
    returns: returns.value,
  },
  'read-decree': {
    takes: 'slot',
    description: 'reads the chosen value; null while there is none',
    readOnly: true,
    returns: returns.value,
  },
};

/**
 * A slot is replaced by a new one after this many operations. Few are enough, because only its
 * first proposals compete. Every slot is read again at the end.
 */
const operationsPerSlot = 10;

export const decree = {
  name: 'decree',
  description: 'values proposed for numbered slots: each slot gets one, and keeps it',
  options: {
    'stale-ms-max':
      'for how long reads may miss a choice (default 0, or what the system promises); above 0 any read may',
  },
  calls,

  /**
   * For systems without these calls: a slot is a register, which a proposal changes only from null.
   */
  substitute: {
    calls: swapCalls,
    build: (session: SwapCalls): DecreeCalls => ({
      async 'propose-decree'(slot, value, signal) {
        const isChosen = await session['compare-and-set'](slot, null, value, signal);
        return isChosen ? value : session.get(slot, signal);
      },
      'read-decree': (slot, signal) => session.get(slot, signal),
    }),
  },

  // `readersApart` gives the reads to one half of the clients and the proposals to the other.
  generator: ({ random }) =>
    route(
      readersApart,
      operationsOnKeys(
        random,
        (drawn, n) => (drawn.chance(0.5) ? { f: 'read', value: null } : { f: 'propose', value: n }),
        operationsPerSlot,
      ),
    ),

  // Runs after the faults are healed, to find out when the system works again.
  recovery: ({ random, concurrency }, thread) =>
    recoveryAttempts(random, { concurrency }, thread, (value) => ({ f: 'propose', value })),

  finalReads: ({ random }, keys) => readEveryKey(random, keys),
  readOf,
  readsEveryKey: true,
  finalWrite: (key, value) => ({ f: 'propose', key, value }),

  client: (session) => ({
    read: ({ key }, signal) => session['read-decree'](String(key), signal),
    propose: ({ key, value }, signal) =>
      session['propose-decree'](String(key), Number(value), signal),
  }),

  checks(options) {
    const staleness = promisedReads(options) === 'linearizable' ? {} : { staleReads: true };
    return [{ checker: 'linearizable', options: { model: 'decree', ...staleness } }];
  },
} satisfies Workload<DecreeCalls>;
