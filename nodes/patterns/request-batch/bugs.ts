/**
 * Wrong on purpose: batches that are treated as one request.
 *
 * Retrying a request is safe while it keeps its id, because the receiver recognises it. Code that
 * retries a whole batch often does so above the layer that assigns ids, so each request gets a new
 * one.
 */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import type { RequestId } from '../idempotent-receiver/idempotent-receiver.ts';
import { requestBatch, type MakeRequestBatch } from './request-batch.ts';

/** The same requests, with ids that no receiver has seen. */
const asNewRequests = <Item extends RequestId>(items: readonly Item[]): Item[] =>
  items.map((item) => ({ ...item, client: `${item.client}/again` }));

/**
 * Options under which a batch fails in part: requests linger to be sent together, and the leader's
 * queue is too short for all of them.
 */
const partialFailures = { 'request-linger-ms': '50', 'queued-requests-max': '1' };

export const requestBatchBugs = {
  'answers-shifted-on-partial-failure': {
    mistake: 'leaves refused requests out of the responses, so that later responses move up',
    shows: { under: ['succession'], as: ['not-linearizable'], options: partialFailures },
    part: (env, options) =>
      requestBatch(env, {
        ...options,
        send: (items, batch) =>
          options.send(items, {
            ...batch,
            // Sorting puts the `answered` results before the `refused` ones.
            receive: (results) =>
              batch.receive(results.toSorted((a, b) => a.kind.localeCompare(b.kind))),
          }),
      }),
  },
  'retry-whole-batch': {
    mistake: 'sends a batch again, as new requests, when its response is late',
    shows: {
      under: ['slow-disk'],
      as: ['not-linearizable'],
      options: { 'request-expiry-ms': '300' },
    },
    part: (env, options) =>
      requestBatch(env, {
        ...options,
        send: (items, batch) =>
          options.send(items, {
            ...batch,
            lost: () => void (options.send(asNewRequests(items), batch) || batch.lost()),
          }),
      }),
  },
  /**
   * During a change of leaders an error on one partition made librdkafka begin a new epoch for all,
   * and retry under it requests that other partitions might have written already: duplicates, in
   * spite of idempotence. Source: github.com/confluentinc/librdkafka/issues/4953.
   */
  'one-error-resets-all': {
    mistake: 'sends the whole batch again, as new requests, when one of them was refused',
    shows: {
      under: ['succession'],
      as: ['counter'],
      workload: 'counter',
      options: partialFailures,
    },
    part: (env, options) =>
      requestBatch(env, {
        ...options,
        send: (items, batch) =>
          options.send(items, {
            ...batch,
            receive(results) {
              const isFine = results.every(({ kind }) => kind === 'answered');
              if (isFine || !options.send(asNewRequests(items), batch)) batch.receive(results);
            },
          }),
      }),
  },
} satisfies PlantedBugs<MakeRequestBatch>;
