/**
 * Wraps a request batch, and traces two mistakes that its planted bugs make: sending a batch again
 * as new requests, and giving a result to the wrong request. `part` creates the batch, correct or
 * faulty.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Env } from '../../sdk/env.ts';
import type { RequestId } from '../idempotent-receiver/idempotent-receiver.ts';
import type {
  ItemResult,
  MakeRequestBatch,
  RequestBatch,
  RequestBatchOptions,
} from './request-batch.ts';

export function tracedBatch<Item extends RequestId, Reply>(
  env: Pick<Env, 'after' | 'trace'>,
  part: MakeRequestBatch,
  peer: NodeId,
  options: RequestBatchOptions<Item, Reply>,
): RequestBatch<Item, Reply> {
  /** The items that callers added. Any other item that is sent is a copy with a new id. */
  const added = new WeakSet<Item>();
  /** The batch that ended last; without results if it timed out. */
  let endedItems: readonly Item[] = [];
  let endedResults: readonly ItemResult<Reply>[] = [];
  const refusals = (): number => endedResults.filter(({ kind }) => kind === 'refused').length;
  const batches = part<Item, Reply>(env, {
    ...options,
    send(items, batch) {
      const isSent = options.send(items, {
        receive(results) {
          endedItems = items;
          endedResults = results;
          batch.receive(results);
        },
        lost() {
          endedItems = items;
          endedResults = [];
          batch.lost();
        },
      });
      if (isSent && !added.has(items[0]!))
        env.trace('batch-repeated', { peer, requests: items.length, refused: refusals() });
      return isSent;
    },
  });
  return {
    add(item, receive) {
      added.add(item);
      batches.add(item, (result) => {
        // The indexes of this result and of this request in their batch should be equal. The trace
        // counts them from 1.
        const from = endedResults.indexOf(result);
        const to = endedItems.indexOf(item);
        if (from >= 0 && to >= 0 && endedItems[from] !== item)
          env.trace('result-moved', { peer, from: from + 1, to: to + 1, refused: refusals() });
        receive(result);
      });
    },
    clear: () => batches.clear(),
  };
}
