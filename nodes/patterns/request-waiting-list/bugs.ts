/** Wrong on purpose: waiting lists that respond too early, twice, or to the wrong request. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import type { Env } from '../../sdk/env.ts';
import type { Correlation } from './correlation.ts';
import {
  requestWaitingList,
  type MakeWaitingList,
  type RequestWaitingList,
  type WaitingListOptions,
  type WaitingRequest,
} from './request-waiting-list.ts';

export const requestWaitingListBugs = {
  'reply-before-quorum': {
    mistake: 'responds as soon as a request is put on the list, before any quorum holds it',
    // A slow disk is enough: the next client reads before the change is committed.
    shows: {
      under: ['kill', 'partition', 'pause', 'power-loss', 'slow-disk', 'succession'],
      as: ['not-linearizable'],
    },
    part: (env, options) => {
      const list = requestWaitingList<unknown, typeof options.done>(env, options);
      return {
        ...list,
        add(id, request) {
          request.complete(options.done);
          return list.add(id, { complete: () => {}, expire: () => {} });
        },
      };
    },
  },
  'double-reply': {
    mistake: 'leaves a completed request on the list, and responds again when it expires',
    // Clients ignore a reply that they are not waiting for, so only the traces show it.
    shows: { under: ['pause', 'kill', 'partition'], as: ['answered-once'] },
    part: keptAfterReply,
  },
  'never-expire': {
    mistake: 'keeps a request for as long as its condition is not met',
    shows: { under: ['partition', 'succession'], as: ['leaks'] },
    part: (env, options) => requestWaitingList(env, { ...options, expiryMs: 24 * 3_600_000 }),
  },
} satisfies PlantedBugs<MakeWaitingList>;

/** Wrong on purpose: matching an applied entry to the request that waits for it. */
export const correlationBugs = {
  // Students' Guide to Raft (Gjengset 2016), "Applying client operations".
  'match-by-index-only': {
    mistake:
      'responds to the request that waits for an index, even if another one was committed there',
    // Requests of a leader that was cut off must still be waiting when it learns of the next one.
    shows: {
      under: ['succession'],
      as: ['not-linearizable'],
      options: { 'request-expiry-ms': '4000' },
    },
    part: ({ index }) => String(index),
  },
} satisfies PlantedBugs<Correlation>;

/** A list that responds without removing the request, so that its expiry responds again. */
function keptAfterReply<Id, Reply>(
  env: Pick<Env, 'after' | 'monotonicNow'>,
  options: WaitingListOptions<Reply>,
): RequestWaitingList<Id, Reply> {
  const list = requestWaitingList<Id, Reply>(env, options);
  const requests = new Map<Id, WaitingRequest<Reply>>();
  return {
    ...list,
    add(id, request) {
      requests.set(id, request);
      const expire = (): void => {
        requests.delete(id);
        request.complete(options.done);
      };
      return list.add(id, { ...request, expire });
    },
    complete: (id, reply) => requests.get(id)?.complete(reply),
    drop(id) {
      requests.delete(id);
      list.drop(id);
    },
  };
}
