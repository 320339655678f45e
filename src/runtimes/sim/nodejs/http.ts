/**
 * `node:http` on a simulated host: Node.js's own code, with simulated sockets. Its answers have no
 * `Date` header unless the program sets one, because Node.js writes the host's date there.
 */
import http, { type ClientRequest, type RequestOptions } from 'node:http';
import { notePlace } from './calls/cause.ts';
import { enterRequest } from './calls/tracing.ts';
import type { NodeJsHost } from './host.ts';
import { listenOn } from './servers.ts';
import { SimulatedSocket } from './socket.ts';

export interface SimulatedHttp {
  request(...given: readonly unknown[]): ClientRequest;
  readonly globalAgent: http.Agent;
}

export function httpOf(host: NodeJsHost): SimulatedHttp & Readonly<Record<string, unknown>> {
  class Agent extends http.Agent {
    override createConnection(options: object): SimulatedSocket {
      return new SimulatedSocket(host, options).connect(options);
    }
  }
  class Server extends http.Server {
    constructor(...given: readonly unknown[]) {
      super(...(given as [object]));
      this.prependListener('request', beforeHandlers);
      this.on('listening', () => stopRealTimer(this));
    }

    override listen(...given: readonly unknown[]): this {
      listenOn(host, this, given);
      return this;
    }
  }
  // As in Node.js, connections are kept for a while.
  const globalAgent = new Agent({
    keepAlive: true,
    scheduling: 'lifo',
    timeout: 5000,
  });
  const request = (...given: readonly unknown[]): ClientRequest => {
    const { place, options, callback } = requestArguments(given);
    notePlace();
    const own = { _defaultAgent: globalAgent, ...options } as RequestOptions;
    return place === undefined ? http.request(own, callback) : http.request(place, own, callback);
  };
  return {
    ...http,
    Agent,
    Server,
    globalAgent,
    createServer: (...given: readonly unknown[]) => Reflect.construct(Server, given) as unknown,
    request,
    get(...given: readonly unknown[]) {
      const asked = request(...given);
      asked.end();
      return asked;
    },
  };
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

function beforeHandlers(request: http.IncomingMessage, response: http.ServerResponse): void {
  response.sendDate = false;
  enterRequest(request);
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
