/**
 * The relay that loses replies. It listens where the senders of links connect, and continues each
 * connection to the link's proxy. It is in front of Toxiproxy, because Toxiproxy would turn its
 * resets into orderly closes. It runs in Toxiproxy's network, and is controlled by calls in JSON.
 */
import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { type HostPair, type Link, linkName } from '../../core/ids.ts';
import { seededRandom } from '../../core/random.ts';
import type { DroppedReplies, ReplyFault } from '../../core/seams/runtime.ts';
import type { Address } from '../../core/seams/system.ts';
import { trueTimeNow } from '../../core/time.ts';
import { resetSocket } from '../reset-socket.ts';
import { ReplyDropper } from './dropper.ts';

/** One port of a link. */
export interface Route {
  readonly link: Link;
  readonly listen: Address;
  readonly proxy: Address;
  /** What dsp's probes send on the link, in Base64. */
  readonly probe: string;
}

export type RelayCall =
  | { readonly do: 'open'; readonly routes: readonly Route[]; readonly seed: string }
  | { readonly do: 'refuse'; readonly link: HostPair; readonly isRefused: boolean }
  | { readonly do: 'start'; readonly links: readonly Link[]; readonly fault: ReplyFault }
  | { readonly do: 'count' }
  | { readonly do: 'stop' };

/** The answer to `stop`. Its times are by the relay's clock, which read `nowNs` at the end. */
export interface Stopped extends DroppedReplies {
  readonly nowNs: number;
}

export type CallRelay = (call: RelayCall) => Promise<unknown>;

export interface Relay extends Disposable {
  readonly call: CallRelay;
}

/** A relay in this process, without routes. */
export function createRelay(): Relay {
  let random = seededRandom('');
  const dropper = new ReplyDropper({
    nowNs: trueTimeNow,
    fraction: () => random.fraction(),
    recordsNumbers: true,
  });
  const servers = new Map<Route, Server>();

  async function setListening(route: Route, isWanted: boolean): Promise<void> {
    const server = servers.get(route)!;
    if (server.listening === isWanted) return;
    if (isWanted) await once(server.listen({ ...route.listen, exclusive: true }), 'listening');
    else server.close();
  }

  async function call(asked: RelayCall): Promise<unknown> {
    switch (asked.do) {
      case 'open':
        random = seededRandom(asked.seed).fork('lost replies');
        for (const route of asked.routes) servers.set(route, serverFor(route, dropper));
        return Promise.all(asked.routes.map((route) => setListening(route, true)));
      case 'refuse': {
        const own = [...servers.keys()].filter((to) => linkName(to.link) === linkName(asked.link));
        return Promise.all(own.map((route) => setListening(route, !asked.isRefused)));
      }
      case 'start':
        return dropper.start(asked.links, asked.fault);
      case 'count':
        return dropper.count;
      case 'stop':
        return { ...dropper.stop(), nowNs: trueTimeNow() } satisfies Stopped;
    }
  }

  return { call, [Symbol.dispose]: () => servers.forEach((server) => server.close()) };
}

const socketOptions = { allowHalfOpen: true, noDelay: true };

function serverFor({ link, proxy, probe }: Route, dropper: ReplyDropper): Server {
  const ask = Buffer.from(probe, 'base64');
  const server = createServer(socketOptions, (sender) =>
    join(link, sender, connect({ ...proxy, ...socketOptions }), ask, dropper),
  );
  // A connection that could not be accepted must not end the others.
  return server.on('error', () => {});
}

function join(
  link: Link,
  sender: Socket,
  receiver: Socket,
  ask: Uint8Array,
  dropper: ReplyDropper,
): void {
  // A probe sends its request once or several times, and nothing else.
  let [isProbe, sentBytes] = [true, 0];
  const reset = (): void => {
    resetSocket(sender);
    // A reset could overtake the end of the request.
    receiver.end().resume();
  };
  const conversation = dropper.follow(link, reset, () => isProbe);
  sender.on('data', (bytes: Buffer) => {
    isProbe &&= bytes.every((byte, i) => byte === ask[(sentBytes + i) % ask.length]);
    sentBytes += bytes.length;
    if (conversation.sent(bytes)) pass(bytes, sender, receiver);
  });
  receiver.on('data', (bytes: Buffer) => {
    if (conversation.answered()) pass(bytes, receiver, sender);
  });
  sender.on('end', () => receiver.end());
  sender.on('error', () => resetSocket(receiver));
  // A sender that hangs does not learn that the receiver has gone.
  receiver.on('end', () => conversation.isBroken || sender.end());
  receiver.on('error', () => conversation.isBroken || resetSocket(sender));
}

function pass(bytes: Buffer, from: Socket, to: Socket): void {
  if (to.write(bytes)) return;
  from.pause();
  to.once('drain', () => from.resume());
}
