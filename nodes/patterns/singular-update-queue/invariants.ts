/**
 * The guarantees of a singular update queue: updates run one after the other, and their number is
 * bounded.
 */
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';

/** `unfinished` is the number of other updates that were still running when this one began. */
export const updatesRunAlone = eventInvariant<'update-begun'>({
  name: 'updates-run-alone',
  description: 'no update begins while another one of the same queue has not finished',
  reads: ['update-begun'],
  provedByItsEvents: true,
  begin() {
    let updates = 0;
    return {
      onEvent(event) {
        updates++;
        if (event.unfinished > 0)
          return violated(
            `${event.node} began update ${event.update} before the one before it had finished`,
            [event],
          );
      },
      atEnd: () =>
        updates === 0 ? vacuous('no update was made') : held('updates ran one at a time'),
    };
  },
});

/**
 * Updates are numbered as they are accepted, so each must have the number after `previous`, the one
 * begun before. A dropped update shows when the next one begins.
 */
export const updatesKeepTheirTurn = eventInvariant<'update-begun'>({
  name: 'updates-keep-their-turn',
  description: 'every update that a queue accepted runs, in the order of acceptance',
  reads: ['update-begun'],
  provedByItsEvents: true,
  begin() {
    let updates = 0;
    return {
      onEvent(event) {
        updates++;
        const { node, update, previous } = event;
        if (update !== previous + 1)
          return violated(
            update > previous
              ? `${node} skipped ${update - previous - 1} updates that it had accepted`
              : `${node} made update ${update} after update ${previous}`,
            [event],
          );
      },
      atEnd: () => (updates === 0 ? vacuous('no update was made') : held('no update was skipped')),
    };
  },
});

/**
 * Each event carries its own limit, because the cluster's own updates may use more of the queue
 * than clients' requests.
 */
export const updateQueuesAreBounded = eventInvariant<'updates-waiting'>({
  name: 'update-queues-are-bounded',
  description: 'no more updates wait in a queue than its limit',
  reads: ['updates-waiting'],
  provedByItsEvents: true,
  begin() {
    let most = 0;
    return {
      onEvent(event) {
        const { node, count, limit } = event;
        if (count > limit)
          return violated(`${node} had ${count} updates waiting, where ${limit} are allowed`, [
            event,
          ]);
        most = Math.max(most, count);
      },
      atEnd: () =>
        most === 0 ? vacuous('no update was made') : held(`at most ${most} updates waited`),
    };
  },
});
