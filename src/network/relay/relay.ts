/**
 * The relay for lost replies, late messages and half-open connections. It listens where the senders
 * of links connect, and continues each connection to the link's proxy. It is in front of Toxiproxy,
 * because Toxiproxy would turn its resets into orderly closes. It runs in Toxiproxy's network, and
 * is controlled by calls in JSON.
 */
import { once } from 'node:events';
import { connect, createServer, type Server } from 'node:net';
import { type HostPair, type Link, linkName, type NodeId } from '../../core/model/ids.ts';
import { seededRandom } from '../../core/random.ts';
import type { DroppedReplies, ReplyFault } from '../../core/seams/runtime.ts';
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

export type RelayCall =
  | { readonly do: 'open'; readonly routes: readonly Route[]; readonly seed: string }
  | { readonly do: 'refuse'; readonly link: HostPair; readonly isRefused: boolean }
  | { readonly do: 'start'; readonly links: readonly Link[]; readonly fault: ReplyFault }
  | { readonly do: 'delay'; readonly pairs: readonly HostPair[]; readonly delayMs: number }
  | { readonly do: 'vanish'; readonly node: NodeId; readonly staysHalfOpen: boolean }
  | { readonly do: 'count' | 'stop' | 'count-late' | 'stop-late' | 'reappear' | 'count-messages' };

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
  const late = new LateMessages();
  const state: RelayState = { dropper, late, gone: new Set(), open: new Set(), messages: 0 };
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
        for (const route of asked.routes) servers.set(route, serverFor(route, state));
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
      case 'delay':
        return late.start(asked.pairs, asked.delayMs);
      case 'count-late':
        return late.count;
      case 'stop-late':
        return late.stop(performance.now());
      case 'vanish':
        state.gone.add(asked.node);
        return [...state.open].filter((each) => each.abandon(asked.node, asked.staysHalfOpen))
          .length;
      case 'reappear':
        state.gone.clear();
        return [...state.open].filter((each) => each.reappear()).length;
      case 'count-messages':
        return state.messages;
    }
  }

  return { call, [Symbol.dispose]: () => servers.forEach((server) => server.close()) };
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
