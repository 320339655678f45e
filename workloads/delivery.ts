/**
 * The `delivery` workload: consumers receive messages, and acknowledge them in a second call.
 *
 * Some acknowledgements come late, so that a fault meets messages that are delivered and still
 * owed. Detects a queue that forgets those, besides lost, invented and repeated messages.
 */
import { defaultRedeliveryMs } from '../checkers/total-queue/delivery.ts';
import { usageError } from '../src/core/errors.ts';
import { inOrder } from '../src/core/generator/operations.ts';
import { deliveries } from '../src/core/model/promises.ts';
import { returns, type CallTable } from '../src/core/seams/calls.ts';
import { fail } from '../src/core/seams/client.ts';
import type { OptionValues } from '../src/core/seams/node.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import { onRecoveryKey, operationsOnKeys, recoveryAttempts } from './objects.ts';
import { deliveryOf, queue, type QueueCalls } from './queue.ts';
import { acknowledging } from './queues/acknowledging.ts';
import { OwedMessages } from './queues/owed-messages.ts';

export interface DeliveryCalls extends Pick<QueueCalls, 'enqueue'> {
  /** Resolves to null if no message is ready. The message stays until it is acknowledged. */
  receive(queue: string, signal: AbortSignal): Promise<number | null>;
  /** Called on the session that has received the element. */
  acknowledge(queue: string, element: number, signal: AbortSignal): Promise<void>;
}

const calls: CallTable<DeliveryCalls> = {
  enqueue: queue.calls.enqueue,
  receive: {
    takes: 'queue',
    description: 'gets an element without removing it; null if none is ready',
    returns: returns.numberOrNull,
  },
  acknowledge: {
    takes: 'queue, element',
    description: 'removes an element that this session has received',
    returns: returns.nothing,
  },
};

const receive = { f: 'receive', value: null } as const;

/** Queues are reused, because a broker may have to recover a Raft group for each at every start. */
const operationsPerQueue = Infinity;

export const delivery = {
  name: 'delivery',
  description:
    'queues with receive and acknowledge: a message is delivered until it is acknowledged',
  options: {
    delivery: `${deliveries.join(', ')} [at-least-once, or what the system promises]`,
    'redelivery-ms': `how long a message may stay hidden after its consumer is gone [${defaultRedeliveryMs}]`,
  },
  assumes: { delivery: 'at-least-once' },
  calls,

  generator: ({ random }) =>
    acknowledging(
      operationsOnKeys(
        random,
        (drawn, n) => (drawn.chance(0.5) ? { f: 'enqueue', value: n } : receive),
        operationsPerQueue,
      ),
      { isSometimesLate: true },
    ),
  recovery: ({ random, concurrency }, thread) =>
    acknowledging(
      recoveryAttempts(
        random,
        { concurrency },
        thread,
        (value) => ({ f: 'enqueue', value }),
        'receive',
      ),
    ),
  trial: (_, unique) => acknowledging(onRecoveryKey([{ f: 'enqueue', value: unique }, receive])),

  // The ledger takes out what is owed. These show what a queue delivers beyond that.
  finalReads: (_, keys) => acknowledging(inOrder(keys.map((key) => ({ ...receive, key })))),
  firstWrite: (key, value) => ({ f: 'enqueue', key, value }),
  openLedger: (options) =>
    new OwedMessages(
      'receive',
      options['delivery'] === 'at-most-once' ? 0 : redeliveryMsOf(options),
    ),

  client(session, rawSession) {
    // A redelivery may reach the session that still holds the first copy.
    const held: string[] = [];
    return {
      async enqueue({ key, value }, signal) {
        await session.enqueue(String(key), Number(value), signal);
        return value;
      },
      async receive({ key }, signal) {
        const element = await session.receive(String(key), signal);
        if (element !== null) held.push(`${key} ${element}`);
        return element;
      },
      async acknowledge({ key, value }, signal) {
        const position = held.indexOf(`${key} ${Number(value)}`);
        if (position < 0) return fail('session-ended');
        held.splice(position, 1);
        try {
          await session.acknowledge(String(key), Number(value), signal);
        } catch (error) {
          // A session that stayed open would keep the message from every other consumer.
          if (rawSession.isOpen !== undefined) await rawSession.close?.();
          throw error;
        }
        return value;
      },
    };
  },

  checks: (options) => [
    {
      checker: 'delivery',
      options: {
        guarantee: deliveryOf(options, 'at-least-once'),
        redeliveryMs: redeliveryMsOf(options),
      },
    },
  ],
} satisfies Workload<DeliveryCalls>;

function redeliveryMsOf({
  'redelivery-ms': text = String(defaultRedeliveryMs),
}: OptionValues): number {
  if (/^[1-9]\d{0,6}$/.test(text)) return Number(text);
  throw usageError(
    `--option redelivery-ms is "${text}", not a number of milliseconds`,
    String(defaultRedeliveryMs),
  );
}
