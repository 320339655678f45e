import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { buffer, text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { splice } from './splice.ts';

async function listen(onConnection: (socket: Socket) => void, allowHalfOpen = true) {
  const server = createServer({ allowHalfOpen }, onConnection).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
}

/** A client's connection to the server, through a splice. */
async function spliced(serve: (socket: Socket) => void): Promise<Socket> {
  const target = await listen(serve);
  const relay = await listen((accepted) => splice(accepted, connect(target)), false);
  return connect({ ...relay, allowHalfOpen: true });
}

test('a client that has closed its side still receives the response', async () => {
  const client = await spliced((socket) => {
    socket.resume().on('end', () => setTimeout(() => socket.end('response'), 20));
  });
  client.end('request');
  expect(await text(client)).toBe('response');
});

test('a server that has closed its side still receives the request', async () => {
  const { promise, resolve } = Promise.withResolvers<string>();
  const client = await spliced((socket) => resolve(text(socket.end())));
  await once(client.resume(), 'end');
  client.end('request');
  expect(await promise).toBe('request');
});

test('more data than the buffers hold arrives unchanged', async () => {
  const sent = Buffer.alloc(16_000_000, 'abcdefg');
  const client = await spliced((socket) => socket.pipe(socket));
  expect((await buffer(client.end(sent))).equals(sent)).toBe(true);
});

test('a reset by the server reaches the client as a reset', async () => {
  const client = await spliced((socket) => socket.once('data', () => socket.resetAndDestroy()));
  client.write('request');
  await expect(text(client)).rejects.toMatchObject({ code: 'ECONNRESET' });
});

test('a reset by the client reaches the server as a reset', async () => {
  const { promise, resolve } = Promise.withResolvers<string>();
  const client = await spliced((socket) => {
    resolve(text(socket));
    socket.write('greeting');
  });
  client.once('data', () => client.resetAndDestroy());
  await expect(promise).rejects.toMatchObject({ code: 'ECONNRESET' });
});
