/** Wraps a request to another node in a promise, with the timeout of a request waiting list. */
import type { RequestWaitingList } from '../patterns/request-waiting-list/request-waiting-list.ts';

/**
 * Resolves with the response that `waiting` receives for this id, or with undefined if none arrived
 * in time, the list is full, or `send` returned false. `send` is not called if the list is full.
 */
export const ask = <Id, Response>(
  waiting: RequestWaitingList<Id, Response>,
  id: Id,
  send: () => boolean,
): Promise<Response | undefined> =>
  new Promise((resolve) => {
    if (waiting.add(id, { complete: resolve, expire: () => resolve(undefined) }) && send()) return;
    waiting.drop(id);
    resolve(undefined);
  });
