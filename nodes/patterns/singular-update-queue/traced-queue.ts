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
  const lengthsMax = { request: 0, protocol: 0 };
  let accepted = 0;
  let previous = 0;
  let unfinished = 0;
  let traceAt = 1;

  const noteStart = (number: number): void => {
    if (number >= traceAt || number !== previous + 1 || unfinished > 0)
      env.trace('update-begun', { update: number, previous, unfinished });
    if (number >= traceAt) traceAt = number * 2;
    previous = number;
  };
  const finished = (): void => void unfinished--;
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
