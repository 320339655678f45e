/** Traces batches that are sent again, and results that reach another request than their own. */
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
