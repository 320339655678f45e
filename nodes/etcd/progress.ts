/**
 * Asks a new watch for a progress notification. That is a further request on the watch's stream,
 * which the gateway reads only from a WebSocket once its response has started.
 */
import { messageOf } from '../../src/core/errors.ts';
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { Address } from '../../src/core/seams/system.ts';
import type { RevisionCalls } from '../../workloads/revisions.ts';
import { TextSocket } from '../sdk/host/text-socket.ts';
import type { EtcdApi } from './channel.ts';
import type { GatewayJson } from './gateway.ts';
import { openGrpcWatch } from './grpc-watch.ts';
import { revisionIn, watchRequestOf } from './requests.ts';
import { eventsIn, watchResultOf } from './watch.ts';

const createMsMax = 1000;
/** etcd ignores the request while the watch is behind, and catches up every 100 ms. */
const askEveryMs = 60;
const asksMax = 5;

interface WatchStream extends Disposable {
  send(request: GatewayJson): void;
  /** The next result; undefined if none comes in time. Rejects if the stream has ended. */
  receive(waitMs: number): Promise<GatewayJson | undefined>;
}

export async function readProgress(
  api: EtcdApi,
  address: Address,
  fromRevision: number,
): ReturnType<RevisionCalls['read-progress']> {
  using stream =
    api === 'grpc' ? await overGrpc(address, fromRevision) : overWebSocket(address, fromRevision);
  const first = await stream.receive(createMsMax);
  if (first === undefined) throw new SessionError('timeout', 'the watch was not created');
  const delivered: number[] = [];
  const noNotification = { progress: null, delivered };
  if (first['created'] !== true) throw new SessionError('bad-answer', JSON.stringify(first));
  for (let asks = 0; asks < asksMax; asks++) {
    stream.send({ progress_request: {} });
    // The events that have arrived meanwhile are read without a further wait.
    let result = await stream.receive(askEveryMs);
    for (; result !== undefined; result = await stream.receive(0)) {
      const events = eventsIn(result);
      if (result['canceled'] === true || 'compact_revision' in result) return noNotification;
      if (events.length === 0) return { progress: revisionIn(result), delivered };
      delivered.push(...events.map(([revision]) => revision));
    }
  }
  return noNotification;
}

function overWebSocket({ host, port }: Address, fromRevision: number): WatchStream {
  const { path, body } = watchRequestOf(fromRevision);
  const socket = new TextSocket(`ws://${host}:${port}/v3/${path}`, JSON.stringify(body));
  return {
    send: (request) => socket.send(JSON.stringify(request)),
    async receive(waitMs) {
      const text = await socket.receive(waitMs);
      return text === undefined ? undefined : watchResultOf(text);
    },
    [Symbol.dispose]: () => socket[Symbol.dispose](),
  };
}

async function overGrpc(address: Address, fromRevision: number): Promise<WatchStream> {
  const closed = new AbortController();
  const watch = await openGrpcWatch(address, watchRequestOf(fromRevision).body, closed.signal);
  // A read that outlasts its wait is continued by the next call, so that no result is lost.
  let reading: Promise<IteratorResult<GatewayJson, void>> | undefined;
  return {
    send: (request) => watch.send(request),
    async receive(waitMs) {
      reading ??= watch.results.next();
      const late = Promise.withResolvers<undefined>();
      AbortSignal.timeout(waitMs).addEventListener('abort', () => late.resolve(undefined));
      const next = await Promise.race([reading, late.promise]).catch((error: unknown) => {
        throw new SessionError('connection-lost', messageOf(error));
      });
      if (next === undefined) return undefined;
      if (next.done) throw new SessionError('connection-lost');
      reading = undefined;
      return next.value;
    },
    [Symbol.dispose]: () => closed.abort(),
  };
}
