/** A service on loopback for tests, and requests to send to it. */
import { once } from 'node:events';
import { createServer, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { TrafficRequest } from './messages.ts';

export interface LocalService extends Disposable {
  readonly address: { readonly host: string; readonly port: number };
  readonly server: Server;
}

export async function localService(handler: RequestListener): Promise<LocalService> {
  const server = createServer(handler).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    address: { host: '127.0.0.1', port: (server.address() as AddressInfo).port },
    server,
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}

export const sampleRequest = (changes: Partial<TrafficRequest> = {}): TrafficRequest => ({
  method: 'GET',
  target: '/',
  headers: [['host', 'localhost']],
  body: Buffer.alloc(0),
  ...changes,
});
