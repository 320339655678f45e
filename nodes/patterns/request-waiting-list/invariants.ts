/** The guarantee of a request waiting list. */
import { durationText } from '../../../src/core/text/duration.ts';
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

/** A retried request gets a separate entry, so it may get a second response for that entry. */
export const oneResponse = eventInvariant<'request-answered'>({
  name: 'answered-once',
  description: 'no waiting request gets two responses',
  reads: ['request-answered'],
  provedByItsEvents: true,
  begin() {
    const responses = new Map<string, Traced<'request-answered'>>();
    return {
      onEvent(event) {
        const { node, request, index } = event;
        const id = `${node} ${index} ${request}`;
        const earlier = responses.get(id);
        if (earlier !== undefined)
          return violated(
            `${node} responded to request ${request} twice, ${durationText(event.timeNs - earlier.timeNs)} apart`,
            [earlier, event],
          );
        responses.set(id, event);
      },
      atEnd: () =>
        responses.size === 0
          ? vacuous('no request waited for its response')
          : held(`${responses.size} requests, each with one response`),
    };
  },
});
