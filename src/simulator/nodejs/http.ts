/** `node:http` on a simulated host: Node.js's own code, with simulated sockets and clocks. */
import http, { type ClientRequest, type RequestOptions } from 'node:http';
import { noteFrames } from './calls/cause.ts';
import { enterRequest } from './calls/tracing.ts';
import type { NodeJsHost } from './host.ts';
import { callable } from './net.ts';
import { refusing } from './refusing.ts';
import { watchRequestTimes } from './request-timeouts.ts';
import { listenOn } from './servers.ts';
import { SimulatedSocket } from './socket.ts';

export interface SimulatedHttp {
  request(...given: readonly unknown[]): ClientRequest;
  readonly globalAgent: http.Agent;
}

/** All programs share them. */
export const messageClasses = {
  ClientRequest: http.ClientRequest,
  IncomingMessage: http.IncomingMessage,
  OutgoingMessage: http.OutgoingMessage,
  ServerResponse: http.ServerResponse,
};

const passing =
  '_connectionListener IncomingMessage maxHeaderSize OutgoingMessage ServerResponse STATUS_CODES validateHeaderName validateHeaderValue';

export function httpOf(host: NodeJsHost): SimulatedHttp & Readonly<Record<string, unknown>> {
  class Agent extends http.Agent {
    override createConnection(options: object): SimulatedSocket {
      return new SimulatedSocket(host, options).connect(options);
    }
  }
  const Server = serverOf(host);
  /** A function, because older code derives from it without `class`. */
  function ClientRequest(this: unknown, ...given: readonly unknown[]): unknown {
    const { place, options, callback } = requestArguments(given);
    noteFrames();
    const own = { _defaultAgent: module.globalAgent, ...options } as RequestOptions;
    const all = place === undefined ? [own, callback] : [place, own, callback];
    if (this instanceof http.ClientRequest) return Reflect.apply(http.ClientRequest, this, all);
    return Reflect.construct(http.ClientRequest, all);
  }
  ClientRequest.prototype = http.ClientRequest.prototype;
  const request = (...given: readonly unknown[]) => ClientRequest(...given) as ClientRequest;
  const module = {
    ...refusing(host, 'http', http, passing),
    Agent: callable(Agent),
    Server: callable(Server),
    ClientRequest,
    // As in Node.js, connections are kept for a while.
    globalAgent: new Agent({ keepAlive: true, scheduling: 'lifo', timeout: 5000 }),
    createServer: (...given: readonly unknown[]) => Reflect.construct(Server, given) as unknown,
    setMaxIdleHTTPParsers() {},
    request,
    get: (...given: readonly unknown[]) => request(...given).end(),
  };
  return module;
}

function serverOf(host: NodeJsHost): typeof http.Server<typeof http.IncomingMessage> {
  const storeHeader = datedHeaders(host);
  // Not a private field: `http.Server.call(this)` in an ES5 subclass skips the constructor below.
  const watches = new WeakMap<object, ReturnType<typeof watchRequestTimes> | undefined>();
  const setUp = (server: http.Server): void => {
    if (watches.has(server)) return;
    const isWatched = host.rules.httpSemantics;
    watches.set(server, isWatched ? watchRequestTimes(host, server as never) : undefined);
    server.on('listening', () => stopRealTimer(server));
  };
  return class Server extends http.Server {
    constructor(...given: readonly unknown[]) {
      super(...(given as [object]));
      setUp(this);
    }

    override listen(...given: readonly unknown[]): this {
      setUp(this);
      listenOn(host, this, given);
      return this;
    }

    /** Not a listener, because libraries count, remove and reorder those. */
    override emit(event: string, ...given: unknown[]): boolean {
      const [request, response] = given as [http.IncomingMessage, http.ServerResponse];
      if (response instanceof http.ServerResponse) {
        // Node.js would write the real date.
        if (!host.rules.httpSemantics) response.sendDate = false;
        else (response as { _storeHeader?: StoreHeader })._storeHeader = storeHeader;
        watches.get(this)?.(request);
        enterRequest(request);
      }
      return super.emit(event, ...given);
    }
  };
}

type StoreHeader = (this: http.ServerResponse, firstLine: string, headers?: object) => void;

/** Node's private function that writes the head of a response, with the host's date. */
function datedHeaders(host: NodeJsHost): StoreHeader {
  let second = Number.NaN;
  let line = '';
  return function (firstLine, headers) {
    const { sendDate } = this;
    const now = Math.floor(host.wallNow() / 1000);
    if (now !== second) [second, line] = [now, `Date: ${new Date(now * 1000).toUTCString()}\r\n`];
    const isDue = sendDate && !hasDate(headers);
    const { _storeHeader: store } = http.ServerResponse.prototype as unknown as {
      _storeHeader: StoreHeader;
    };
    this.sendDate = false;
    store.call(this, isDue ? firstLine + line : firstLine, headers);
    this.sendDate = sendDate;
  };
}

function hasDate(headers: object | undefined): boolean {
  const isDate = (name: unknown): boolean =>
    typeof name === 'string' && name.length === 4 && name.toLowerCase() === 'date';
  return (Array.isArray(headers) ? headers.flat() : Object.keys(headers ?? {})).some(isDate);
}

type Callback = (response: http.IncomingMessage) => void;

/** `request` accepts a URL, options, or both, and a callback. */
function requestArguments(given: readonly unknown[]): {
  readonly place: string | URL | undefined;
  readonly options: object;
  readonly callback: Callback | undefined;
} {
  const [first, ...others] = given;
  const hasPlace = typeof first === 'string' || first instanceof URL;
  const rest = hasPlace ? others : given;
  return {
    place: hasPlace ? first : undefined,
    options: rest.find((each): each is object => typeof each === 'object' && each !== null) ?? {},
    callback: rest.find((each): each is Callback => typeof each === 'function'),
  };
}

/**
 * Node.js looks for slow requests every 30 seconds of real time. Its timer would also keep the
 * server in memory after its node has ended.
 */
function stopRealTimer(server: http.Server): void {
  const key = Object.getOwnPropertySymbols(server).find(
    ({ description }) => description === 'http.server.connectionsCheckingInterval',
  );
  if (key !== undefined) clearInterval((server as unknown as Record<symbol, NodeJS.Timeout>)[key]);
}
