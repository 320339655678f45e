/**
 * Traces how many updates wait in a queue, and the order in which they run. It counts them itself,
 * so that a queue cannot hide a dropped update.
 */
import type { Env } from '../../sdk/env.ts';
import type {
  MakeUpdateQueue,
  Update,
  UpdateQueue,
  UpdateQueueOptions,
} from './singular-update-queue.ts';

/** `part` creates the queue to wrap: the correct one, or one with a planted bug. */
export function tracedQueue(
  env: Pick<Env, 'trace'>,
  part: MakeUpdateQueue,
  options: UpdateQueueOptions,
): UpdateQueue {
  const queue = part(options);
  const limits = {
    request: options.requestsMax,
    protocol: options.requestsMax + options.protocolRoom,
  };
  /** By kind of update, the greatest length so far. Only a new maximum is traced. */
  const lengthsMax = { request: 0, protocol: 0 };
  /** How many updates were accepted. They are numbered from 1 in that order. */
  let accepted = 0;
  /** The number of the update that began last. */
  let previous = 0;
  /** How many asynchronous updates have begun and not finished. */
  let unfinished = 0;
  /** The next number that is traced even if it is in turn. It doubles, to keep the trace short. */
  let traceAt = 1;

  const noteStart = (number: number): void => {
    if (number >= traceAt || number !== previous + 1 || unfinished > 0)
      env.trace('update-begun', { update: number, previous, unfinished });
    if (number >= traceAt) traceAt = number * 2;
    previous = number;
  };
  const finished = (): void => void unfinished--;
  /** Wraps an update, so that its start and its end are noted. */
  const numbered =
    (number: number, update: Update): Update =>
    () => {
      noteStart(number);
      const result = update();
      if (result === undefined) return;
      unfinished++;
      // Registered first, so it runs before the queue continues.
      result.then(finished, finished);
      return result;
    };

  return {
    ...queue,
    submit(update, kind) {
      if (!queue.submit(numbered(accepted + 1, update), kind)) return false;
      accepted++;
      const count = queue.length();
      if (count > lengthsMax[kind]) {
        lengthsMax[kind] = count;
        env.trace('updates-waiting', { count, limit: limits[kind] });
      }
      return true;
    },
  };
}
