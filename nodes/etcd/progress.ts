/**
 * Asks a new watch for a progress notification. That is a further request on the watch's stream,
 * which the gateway reads only from a WebSocket once its response has started.
 */
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { Address } from '../../src/core/seams/system.ts';
import type { RevisionCalls } from '../../workloads/revisions.ts';
import { TextSocket } from '../sdk/host/text-socket.ts';
import { revisionIn, watchRequestOf } from './requests.ts';
import { eventsIn, watchResultOf } from './watch.ts';

const createMsMax = 1000;
/** etcd ignores the request while the watch is behind, and catches up every 100 ms. */
const askEveryMs = 60;
const asksMax = 5;

export async function readProgress(
  { host, port }: Address,
  fromRevision: number,
): ReturnType<RevisionCalls['read-progress']> {
  const { path, body } = watchRequestOf(fromRevision);
  using socket = new TextSocket(`ws://${host}:${port}/v3/${path}`, JSON.stringify(body));
  const first = await socket.receive(createMsMax);
  if (first === undefined) throw new SessionError('timeout', 'the watch was not created');
  const delivered: number[] = [];
  const noNotification = { progress: null, delivered };
  if (watchResultOf(first)['created'] !== true) throw new SessionError('bad-answer', first);
  for (let asks = 0; asks < asksMax; asks++) {
    socket.send(JSON.stringify({ progress_request: {} }));
    // The events that have arrived meanwhile are read without a further wait.
    let text = await socket.receive(askEveryMs);
    for (; text !== undefined; text = await socket.receive(0)) {
      const result = watchResultOf(text);
      const events = eventsIn(result);
      if (result['canceled'] === true || 'compact_revision' in result) return noNotification;
      if (events.length === 0) return { progress: revisionIn(result), delivered };
      delivered.push(...events.map(([revision]) => revision));
    }
  }
  return noNotification;
}
