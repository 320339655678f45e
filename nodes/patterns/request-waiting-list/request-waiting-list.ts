/**
 * Request Waiting List: keeps requests until enough nodes have replied, each under its correlation
 * id.
 *
 * Each request gets exactly one response: when its condition is met, or when it expires. Responding
 * earlier, when the request was appended or sent, is wrong: a crash can still undo the change after
 * the client received a success. The list is bounded, and every request in it expires, so it is
 * empty once no request was added for as long as the expiry.
 */
import type { Env, MonotonicTimeMs } from '../../sdk/env.ts';
import type { Cancel } from '../../../src/core/time.ts';

export interface WaitingRequest<Reply> {
  /** Called once, when the condition is met. */
  readonly complete: (reply: Reply) => void;
  /** Called once instead, if the condition was not met in time. */
  readonly expire: () => void;
}

export interface RequestWaitingList<Id, Reply> {
  /** False if the list is full. A request with the same id is replaced and gets no response. */
  add(id: Id, request: WaitingRequest<Reply>): boolean;
  /** Completes the request if it is still waiting. Called when its condition is met. */
  complete(id: Id, reply: Reply): void;
  /** Removes the request without a reply, because its caller already has one or is gone. */
  drop(id: Id): void;
  size(): number;
}

export interface WaitingListOptions<Reply> {
  readonly expiryMs: number;
  readonly sizeMax: number;
  /** The reply to a request that succeeded and returns nothing. Only planted bugs use it. */
  readonly done: Reply;
}

export type MakeWaitingList = typeof requestWaitingList;

interface Held<Reply> extends WaitingRequest<Reply> {
  readonly expiresAt: MonotonicTimeMs;
}

export function requestWaitingList<Id, Reply>(
  env: Pick<Env, 'after' | 'monotonicNow'>,
  options: WaitingListOptions<Reply>,
): RequestWaitingList<Id, Reply> {
  /**
   * In the order of expiry: all requests have the same timeout, and a Map keeps insertion order.
   */
  const held = new Map<Id, Held<Reply>>();
  let cancelTimer: Cancel | undefined;

  const remove = (id: Id): Held<Reply> | undefined => {
    // Skip the lookup in an empty map, which would still hash the id. Followers call this for every
    // entry that they apply, and their lists are usually empty.
    const request = held.size === 0 ? undefined : held.get(id);
    if (request !== undefined) held.delete(id);
    return request;
  };
  const expireDue = (): void => {
    cancelTimer = undefined;
    for (const [id, { expiresAt, expire }] of held) {
      if (expiresAt > env.monotonicNow()) break;
      held.delete(id);
      expire();
    }
    setTimer();
  };
  const setTimer = (): void => {
    if (cancelTimer !== undefined) return;
    const [first] = held.values();
    if (first === undefined) return;
    cancelTimer = env.after(Math.max(1, first.expiresAt - env.monotonicNow()), expireDue);
  };

  return {
    add(id, { complete, expire }) {
      if (held.size >= options.sizeMax && !held.has(id)) return false;
      held.delete(id);
      const expiresAt = (env.monotonicNow() + options.expiryMs) as MonotonicTimeMs;
      held.set(id, { complete, expire, expiresAt });
      setTimer();
      return true;
    },
    complete: (id, reply) => remove(id)?.complete(reply),
    drop: (id) => void held.delete(id),
    size: () => held.size,
  };
}
