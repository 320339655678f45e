/**
 * The `queue` workload: elements are enqueued and dequeued; at the end every queue is drained.
 *
 * Detects acknowledged elements that are lost, elements that were dequeued twice, and elements that
 * were never enqueued. Their order is not checked, nor anything that spans keys.
 */
import { returns, type CallTable } from '../src/core/seams/calls.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import { constant } from '../src/core/generator/operations.ts';
import { sequence } from '../src/core/generator/sequence.ts';
import { untilCompletion } from '../src/core/generator/until.ts';
import { recoveryAttempts, operationsOnKeys } from './objects.ts';
import { appended, listIn, readModifyWrite } from './read-modify-write.ts';
import { swapCalls, type SwapCalls } from './register-calls.ts';

export interface QueueCalls {
  enqueue(queue: string, element: number, signal: AbortSignal): Promise<void>;
  /** Resolves to null if the queue is empty. */
  dequeue(queue: string, signal: AbortSignal): Promise<number | null>;
}

const calls: CallTable<QueueCalls> = {
  enqueue: {
    takes: 'queue, element',
    description: 'puts the element in',
    returns: returns.nothing,
  },
  dequeue: {
    takes: 'queue',
    description: 'takes an element out; null where the queue is empty',
    returns: returns.numberOrNull,
  },
};

export const queue = {
  name: 'queue',
  description: 'queues: what was put in and acknowledged comes out, once',
  options: {},
  calls,

  // For systems without queues: one register holds the whole list, changed by compare-and-set.
  substitute: {
    calls: swapCalls,
    build: (session: SwapCalls): QueueCalls => ({
      async enqueue(key, element, signal) {
        await readModifyWrite(session, key, signal, (value) => ({
          to: appended(value, element),
          result: element,
        }));
      },
      dequeue: async (key, signal) =>
        (await readModifyWrite(session, key, signal, (value) => {
          const [first, ...rest] = listIn(value);
          return first === undefined ? undefined : { to: rest.join(' '), result: first };
        })) ?? null,
    }),
  },

  // Uses a few keys at a time. `n` counts a key's operations, so its written values are unique.
  generator: ({ random }) =>
    operationsOnKeys(random, (drawn, n) =>
      drawn.chance(0.5) ? { f: 'enqueue', value: n } : dequeue,
    ),

  // Runs after the faults are healed, to find out when the system works again.
  recovery: ({ random, concurrency }, thread) =>
    recoveryAttempts(
      random,
      { concurrency },
      thread,
      (value) => ({ f: 'enqueue', value }),
      'dequeue',
    ),

  // Drains each queue: dequeues until one succeeds and finds it empty.
  finalReads: (_, keys) =>
    sequence(
      keys.map((key) =>
        untilCompletion(
          ({ type, value }) => type === 'ok' && value === null,
          constant({ ...dequeue, key }),
        ),
      ),
    ),
  readsEveryKey: true,
  finalWrite: (key, value) => ({ f: 'enqueue', key, value }),

  client: (session) => ({
    async enqueue({ key, value }, signal) {
      await session.enqueue(String(key), Number(value), signal);
      return value;
    },
    dequeue: ({ key }, signal) => session.dequeue(String(key), signal),
  }),

  checks: () => [{ checker: 'total-queue', options: { duplicatesAreViolations: true } }],
} satisfies Workload<QueueCalls>;

const dequeue = { f: 'dequeue', value: null } as const;
