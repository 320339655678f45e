/**
 * Traces requests that are in the log twice, and whether the receiver executed them again. It keeps
 * its own record of recent clients, so that a receiver that forgets them cannot hide it.
 */
import type { Env } from '../../sdk/env.ts';
import { correlationId, type IdempotentReceiver } from './idempotent-receiver.ts';

/** How many clients are remembered. The one that was added first is dropped. */
const clientsMax = 1000;

export function tracedReceiver<Reply>(
  env: Pick<Env, 'trace'>,
  receiver: IdempotentReceiver<Reply>,
): IdempotentReceiver<Reply> {
  /** By client, the number of its last request and the log index of that request's first entry. */
  const last = new Map<string, { readonly number: number; readonly index: number }>();
  return {
    ...receiver,
    receive(index, request, execute) {
      let as = 'skipped';
      const reply = receiver.receive(index, request, () => {
        as = 'executed';
        return execute();
      });
      const { client, number } = request;
      const known = last.get(client);
      // The index of the request's first entry, or 0 if the request is not known as a repeat.
      const first = known?.number === number ? known.index : 0;
      if (first > 0 || as === 'skipped')
        env.trace('request-repeated', { request: correlationId(request), index, first, as });
      else last.set(client, { number, index });
      if (last.size > clientsMax) last.delete(last.keys().next().value!);
      return reply;
    },
  };
}
