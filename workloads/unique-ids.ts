/**
 * The `unique-ids` workload: clients draw ids from one sequence.
 *
 * Detects duplicate ids: from a sequence that went back after a crash, or that was split by a
 * partition. Gaps are allowed, because no sequence guarantees that there are none.
 */
import { returns, type CallTable } from '../src/core/seams/calls.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import { constant } from '../src/core/generator/operations.ts';
import { nothing } from '../src/core/generator/step.ts';
import { readModifyWrite } from './read-modify-write.ts';
import { swapCalls, type SwapCalls } from './register-calls.ts';

export interface SequenceCalls {
  'next-id'(signal: AbortSignal): Promise<number | string>;
}

const calls: CallTable<SequenceCalls> = {
  'next-id': {
    takes: '',
    description: 'returns an id that no other call gets',
    returns: returns.id,
  },
};

/** The key of the register that holds the last id, where the call is substituted. */
const sequence = 'ids';

export const uniqueIds = {
  name: 'unique-ids',
  description: 'ids from one sequence: none is issued twice',
  options: {},
  calls,

  // For systems without a sequence: increments a register by compare-and-set.
  substitute: {
    calls: swapCalls,
    build: (session: SwapCalls): SequenceCalls => ({
      'next-id': async (signal) =>
        (await readModifyWrite(session, sequence, signal, (last) => {
          const id = Number(last) + 1;
          return { to: id, result: id };
        }))!,
    }),
  },

  generator: () => constant(generate),

  recovery: () => constant(generate),

  /** The history already has every id that was returned. */
  finalReads: () => nothing,

  client: (session) => ({ generate: (_, signal) => session['next-id'](signal) }),

  checks: () => [{ checker: 'unique-ids' }],
} satisfies Workload<SequenceCalls>;

const generate = { f: 'generate', value: null } as const;
