/**
 * Wrong on purpose: receivers that execute a request twice.
 *
 * A request arrives twice when a client retries it, or when a gateway sends it to the next leader
 * and the entry of the first one survives.
 */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import {
  correlationId,
  idempotentReceiver,
  type IdempotentReceiver,
  type MakeIdempotentReceiver,
  type ReceiverOptions,
} from './idempotent-receiver.ts';

export const idempotentReceiverBugs = {
  'no-dedup': {
    mistake: 'executes every request that it receives, even a repeated one',
    shows: {
      under: ['succession', 'kill', 'partition', 'pause'],
      as: ['counter'],
    },
    part: () => ({
      receive: (_at, _request, execute) => execute(),
      replyTo: () => undefined,
      clients: () => 0,
      save: () => [],
      load: () => {},
    }),
  },
  'dedup-only-on-leader': {
    mistake: 'keeps replies only on the leader that replied, not in the replicated state',
    shows: { under: ['succession', 'kill', 'partition'], as: ['counter'] },
    part: rememberedWhereAsked,
  },
  'expire-too-early': {
    mistake: 'forgets a reply after a few entries, while its client may still retry',
    shows: {
      under: ['succession', 'kill', 'partition', 'pause'],
      as: ['counter'],
    },
    part: (options) => idempotentReceiver({ ...options, keptForEntries: 10 }),
  },
  // KAFKA-7190: a producer's state was gone when retention had deleted its last records.
  'dedup-dies-with-log': {
    mistake: 'forgets replies when the entries that made them are discarded from the log',
    shows: {
      under: ['succession', 'kill', 'partition', 'pause'],
      as: ['counter'],
      options: { 'snapshot-after-entries': '20' },
    },
    part: forgottenWithEntries,
  },
} satisfies PlantedBugs<MakeIdempotentReceiver>;

/** A receiver that forgets all replies at each snapshot, when the log entries are discarded. */
function forgottenWithEntries<Reply>(options: ReceiverOptions<Reply>): IdempotentReceiver<Reply> {
  const receiver = idempotentReceiver(options);
  return {
    ...receiver,
    save() {
      receiver.load([]);
      return receiver.save();
    },
  };
}

/**
 * A receiver that remembers a reply only if `replyTo` was called for its request. That is called on
 * the leader alone, so the next leader executes a retry again.
 */
function rememberedWhereAsked<Reply>(options: ReceiverOptions<Reply>): IdempotentReceiver<Reply> {
  const receiver = idempotentReceiver(options);
  const asked = new Set<string>();
  return {
    ...receiver,
    receive: (at, request, execute) =>
      asked.has(correlationId(request)) ? receiver.receive(at, request, execute) : execute(),
    replyTo(request) {
      asked.add(correlationId(request));
      return receiver.replyTo(request);
    },
  };
}
