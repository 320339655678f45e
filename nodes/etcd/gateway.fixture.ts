/** A fake etcd gateway: sends the replies that a test defines, and records the requests. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import type { Address } from '../../src/core/seams/system.ts';

/** What a request gets: a response, or an action of the test on the connection. */
export type Reply =
  | { readonly status?: number; readonly json: object }
  | { readonly status?: number; readonly text: string }
  | ((response: ServerResponse, socket: Socket) => void);

export interface Asked {
  readonly method: string;
  readonly path: string;
  readonly body: unknown;
  /** The connection that it arrived on, from 1. */
  readonly connection: number;
}

export interface FakeGateway extends AsyncDisposable {
  readonly address: Address;
  /** Every request except those for the version, in order. */
  readonly asked: readonly Asked[];
  /** Every accepted connection, open or not. */
  readonly sockets: readonly Socket[];
}

/** Sends the replies in turn and repeats the last one; requests for the version get `version`. */
export async function fakeGateway(
  replies: readonly Reply[],
  version: Reply = { json: { etcdserver: '3.4.23' } },
): Promise<FakeGateway> {
  const asked: Asked[] = [];
  const sockets: Socket[] = [];
  const answer = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const { method = '', url: path = '', socket } = request;
    const body = await text(request);
    if (path === '/version') return send(version, response, socket);
    const connection = sockets.indexOf(socket) + 1;
    asked.push({ method, path, body: body === '' ? undefined : JSON.parse(body), connection });
    send(replies[Math.min(asked.length, replies.length) - 1]!, response, socket);
  };
  const server = createServer((request, response) => void answer(request, response));
  server.on('connection', (socket: Socket) => sockets.push(socket));
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    address: { host: '127.0.0.1', port },
    asked,
    sockets,
    async [Symbol.asyncDispose]() {
      server.closeAllConnections();
      server.close();
      await once(server, 'close');
    },
  };
}

function send(reply: Reply, response: ServerResponse, socket: Socket): void {
  if (typeof reply === 'function') return reply(response, socket);
  response.writeHead(reply.status ?? 200, { 'content-type': 'application/json' });
  response.end('json' in reply ? JSON.stringify(reply.json) : reply.text);
}
