import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, test } from 'vitest';
import { realSurroundings } from '../../core/seams/surroundings.ts';
import { WebSession } from './cookies.ts';
import { HttpConnections } from './http.ts';

/** The number of the connection that served each of four requests, `stepMs` apart. */
async function connectionsUsed(header: string, stepMs: number): Promise<number[]> {
  let accepted = 0;
  let nowMs = 0;
  await using server = createServer((socket) => {
    const response = `HTTP/1.1 200 OK\r\n${header}Content-Length: 1\r\n\r\n${++accepted}`;
    socket.on('error', () => {}).on('data', () => socket.write(response));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  const connections = new HttpConnections(address, { ...realSurroundings, now: () => nowMs });
  using _ = { [Symbol.dispose]: () => connections.close() };
  const { signal } = new AbortController();
  const http = connections.http({
    headers: {},
    signal,
    session: new WebSession(),
    onRequest() {},
  });
  const used: number[] = [];
  for (; used.length < 4; nowMs += stepMs) used.push(await http.get<number>('/'));
  return used;
}

test('a connection that the server may be closing is not reused', async () => {
  expect(await connectionsUsed('', 0)).toEqual([1, 2, 3, 4]);
});

test('it is reused once it has stayed open, or if the server promises that', async () => {
  expect(await connectionsUsed('', 300)).toEqual([1, 2, 1, 1]);
  expect(await connectionsUsed('Connection: keep-alive\r\n', 0)).toEqual([1, 1, 1, 1]);
});
