/**
 * Request Batch: requests are collected and sent together, and each gets its own reply.
 *
 * A batch is sent when it has `itemsMax` requests or its first one has waited for `lingerMs`,
 * whichever comes first. While the connection takes no more batches, requests wait for the next
 * one; so batches grow with the load, even without lingering.
 *
 * A batch has no result of its own. Some of its requests may have been refused and others executed,
 * so each reply belongs to the request at the same index. For the same reason a batch is never
 * retried as a whole:
 *   put 1 and put 2 are sent together; 1 is executed, 2 is refused because the leader was
 *     deposed;
 *   meanwhile another client overwrites 1; retrying both brings the old 1 back.
 */
import type { SessionErrorCode } from '../../../src/core/model/error-registry.ts';
import type { Cancel } from '../../../src/core/time.ts';
import type { Env } from '../../sdk/env.ts';
import type { RequestId } from '../idempotent-receiver/idempotent-receiver.ts';

/** The result of one request of a batch. */
export type ItemResult<Reply> =
  | { readonly kind: 'answered'; readonly reply: Reply }
  /** The request was not executed, and never will be. */
  | { readonly kind: 'refused'; readonly code: SessionErrorCode };

/** Called at most once; never if the reply was lost. */
export type ReceiveResult<Reply> = (result: ItemResult<Reply>) => void;

export interface RequestBatch<Item, Reply> {
  /** Adds the request to the next batch. */
  add(item: Item, receive: ReceiveResult<Reply>): void;
  /** Drops the requests that were not sent yet. */
  clear(): void;
}

export interface SentBatch<Reply> {
  /** One result per request, in the same order. */
  readonly receive: (results: readonly ItemResult<Reply>[]) => void;
  /** No reply arrived in time; the requests may have been executed, or may still be. */
  readonly lost: () => void;
}

export interface RequestBatchOptions<Item, Reply> {
  readonly itemsMax: number;
  readonly lingerMs: number;
  /**
   * Whether another batch may be sent now. If not, a batch in flight will complete or be lost
   * first.
   */
  readonly hasRoom: () => boolean;
  /** False if nothing was sent, because the connection is not open. */
  readonly send: (items: readonly Item[], batch: SentBatch<Reply>) => boolean;
}

export type MakeRequestBatch = typeof requestBatch;

interface Waiting<Item, Reply> {
  readonly item: Item;
  readonly receive: ReceiveResult<Reply>;
}

export function requestBatch<Item extends RequestId, Reply>(
  env: Pick<Env, 'after'>,
  { itemsMax, lingerMs, hasRoom, send }: RequestBatchOptions<Item, Reply>,
): RequestBatch<Item, Reply> {
  let waiting: Waiting<Item, Reply>[] = [];
  /** Set while the first request lingers. */
  let cancelLinger: Cancel | undefined;

  const sendAll = (): void => {
    cancelLinger = undefined;
    while (waiting.length > 0 && hasRoom()) sendFirst();
  };
  const sendFirst = (): void => {
    const batch = waiting.slice(0, itemsMax);
    waiting = waiting.slice(itemsMax);
    const receiveAll = (results: readonly ItemResult<Reply>[]): void =>
      results.forEach((result, index) => batch[index]?.receive(result));
    const isSent = send(
      batch.map(({ item }) => item),
      {
        receive(results) {
          receiveAll(results);
          sendDue();
        },
        lost: sendDue,
      },
    );
    if (!isSent) receiveAll(batch.map(() => ({ kind: 'refused', code: 'leader-unreachable' })));
  };
  /** Called when there is room again. Requests that linger keep waiting. */
  const sendDue = (): void => {
    if (cancelLinger === undefined) sendAll();
  };

  return {
    add(item, receive) {
      waiting.push({ item, receive });
      if (waiting.length >= itemsMax || lingerMs === 0) {
        cancelLinger?.();
        sendAll();
      } else if (waiting.length === 1) cancelLinger = env.after(lingerMs, sendAll);
    },
    clear() {
      cancelLinger?.();
      cancelLinger = undefined;
      waiting = [];
    },
  };
}
