/**
 * The relay for lost replies, late messages and half-open connections. It listens where the senders
 * of links connect, and continues each connection to the link's proxy. It is in front of Toxiproxy,
 * because Toxiproxy would turn its resets into orderly closes. It runs in Toxiproxy's network, and
 * is controlled by calls in JSON.
 */
import { once } from 'node:events';
import { connect, createServer, type Server } from 'node:net';
import { type HostPair, type Link, linkName } from '../../core/model/ids.ts';
import { seededRandom } from '../../core/random.ts';
import type { Connections } from '../../core/seams/connections.ts';
import type { DroppedReplies, Replies } from '../../core/seams/runtime.ts';
import type { Address } from '../../core/seams/system.ts';
import { trueTimeNow } from '../../core/time.ts';
import { ReplyDropper } from './dropper.ts';
import { LateMessages } from './late-messages.ts';
import { RelayedConnection, type RelayState } from './relayed-connection.ts';

/** One port of a link. */
export interface Route {
  readonly link: Link;
  readonly listen: Address;
  readonly proxy: Address;
  /** What dsp's probes send on the link, in Base64. */
  readonly probe: string;
}

export interface RelayApi extends Connections, Replies {
  open(routes: readonly Route[], seed: string): Promise<void>;
  setRefused(link: HostPair, isRefused: boolean): Promise<void>;
  /** Its times are by the relay's clock, which read `nowNs` at the end. */
  heal(): Promise<DroppedReplies & { readonly nowNs: number }>;
}

/** A relay in this process, without routes. */
export function createRelay(): RelayApi & Disposable {
  let random = seededRandom('');
  const dropper = new ReplyDropper({
    nowNs: trueTimeNow,
    fraction: () => random.fraction(),
    recordsNumbers: true,
  });
  const late = new LateMessages();
  const state: RelayState = { dropper, late, gone: new Set(), open: new Set(), messages: 0 };
  const servers = new Map<Route, Server>();

  async function setListening(route: Route, isWanted: boolean): Promise<void> {
    const server = servers.get(route)!;
    if (server.listening === isWanted) return;
    if (isWanted) await once(server.listen({ ...route.listen, exclusive: true }), 'listening');
    else server.close();
  }

  return {
    async open(routes, seed) {
      random = seededRandom(seed).fork('lost replies');
      for (const route of routes) servers.set(route, serverFor(route, state));
      await Promise.all(routes.map((route) => setListening(route, true)));
    },
    async setRefused(link, isRefused) {
      const routes = [...servers.keys()].filter((to) => linkName(to.link) === linkName(link));
      await Promise.all(routes.map((route) => setListening(route, !isRefused)));
    },
    lose: async (links, fault) => dropper.start(links, fault),
    lostCount: async () => dropper.count,
    heal: async () => ({ ...dropper.stop(), nowNs: trueTimeNow() }),
    delay: async (pairs, delayMs) => late.start(pairs, delayMs),
    lateCount: async () => late.count,
    stopDelaying: async () => late.stop(performance.now()),
    async vanish(node, staysHalfOpen) {
      state.gone.add(node);
      return [...state.open].filter((each) => each.abandon(node, staysHalfOpen)).length;
    },
    async reappear() {
      state.gone.clear();
      return [...state.open].filter((each) => each.reappear()).length;
    },
    messageCount: async () => state.messages,
    [Symbol.dispose]: () => servers.forEach((server) => server.close()),
  };
}

const socketOptions = { allowHalfOpen: true, noDelay: true };

function serverFor({ link, proxy, probe }: Route, state: RelayState): Server {
  const ask = Buffer.from(probe, 'base64');
  const server = createServer(
    socketOptions,
    (sender) =>
      new RelayedConnection(link, sender, connect({ ...proxy, ...socketOptions }), ask, state),
  );
  // A connection that could not be accepted must not end the others.
  return server.on('error', () => {});
}
