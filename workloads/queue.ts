/**
 * The `queue` workload: elements are enqueued and dequeued; at the end every queue is drained.
 *
 * Detects acknowledged elements that are lost, elements that were dequeued twice, and elements that
 * were never enqueued. Their order is not checked, nor anything that spans keys.
 */
import { usageError } from '../src/core/errors.ts';
import { constant } from '../src/core/generator/operations.ts';
import { sequence } from '../src/core/generator/sequence.ts';
import { untilCompletion } from '../src/core/generator/until.ts';
import { deliveries, type Delivery } from '../src/core/model/promises.ts';
import { returns, type CallTable } from '../src/core/seams/calls.ts';
import type { OptionValues } from '../src/core/seams/node.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import { nearestHint } from '../src/core/text/nearest.ts';
import { operationsOnKeys, recoveryAttempts } from './objects.ts';
import { OwedMessages } from './queues/owed-messages.ts';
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
    description: 'enqueues the element',
    returns: returns.nothing,
  },
  dequeue: {
    takes: 'queue',
    description: 'dequeues an element; null if the queue is empty',
    returns: returns.numberOrNull,
  },
};

export const queue = {
  name: 'queue',
  description: 'queues: every acknowledged enqueue is dequeued exactly once',
  options: {
    delivery: `${deliveries.join(', ')} [exactly-once, or what the system promises]`,
  },
  assumes: { delivery: 'exactly-once' },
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
  openLedger: () => new OwedMessages('dequeue', 0),
  readsEveryKey: true,
  finalWrite: (key, value) => ({ f: 'enqueue', key, value }),

  client: (session) => ({
    async enqueue({ key, value }, signal) {
      await session.enqueue(String(key), Number(value), signal);
      return value;
    },
    dequeue: ({ key }, signal) => session.dequeue(String(key), signal),
  }),

  checks(options) {
    const guarantee = deliveryOf(options, 'exactly-once');
    const duplicatesAreViolations = guarantee !== 'at-least-once';
    return [
      {
        checker: 'total-queue',
        options: {
          duplicatesAreViolations,
          ...(guarantee === 'at-most-once' && { mayLose: true }),
        },
      },
    ];
  },
} satisfies Workload<QueueCalls>;

const dequeue = { f: 'dequeue', value: null } as const;

/** Throws a usage error for an invalid option. */
export function deliveryOf(options: OptionValues, usual: Delivery): Delivery {
  const { delivery: given = usual } = options;
  const guarantee = deliveries.find((each) => each === given);
  if (guarantee !== undefined) return guarantee;
  throw usageError(`--option delivery: ${given} is not known`, nearestHint(given, deliveries));
}
