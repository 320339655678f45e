import { buffer } from 'node:stream/consumers';
import {
  brotliCompressSync,
  deflateRawSync,
  deflateSync,
  gzipSync,
  zstdCompressSync,
} from 'node:zlib';
import { expect, test } from 'vitest';
import { trafficBodyBytesMax } from './bodies.ts';
import { sendRequest } from './send.ts';
import { localService, sampleRequest } from './service.fixture.ts';

const enoughMs = 60_000;

test('a request goes to the address with its own host and bytes, and no redirect is followed', async () => {
  const seen: unknown[] = [];
  using service = await localService((request, response) => {
    void buffer(request).then((body) => {
      seen.push([request.url, request.headers.host, request.headers['x-name'], body]);
      response
        .writeHead(302, ['location', '/next', 'set-cookie', 'a=1', 'set-cookie', 'b=2'])
        .end();
    });
  });
  const body = Buffer.from([0, 255, 10]);
  const headers = [
    ['host', 'shop.invalid'],
    ['content-length', '99'],
    ['x-name', 'a\r\nb: c'],
  ] as const;
  const request = { method: 'POST', target: '/a b/é?q=%20', headers, body };
  const response = await sendRequest(service.address, request, enoughMs);
  expect(seen).toEqual([['/a%20b/%C3%A9?q=%20', 'shop.invalid', 'a b: c', body]]);
  expect(response).toMatchObject({
    status: 302,
    headers: [
      ['location', '/next'],
      ['set-cookie', 'a=1'],
      ['set-cookie', 'b=2'],
      ['date', expect.any(String)],
    ],
  });
});

test.each([
  ['gzip', gzipSync],
  ['deflate', deflateSync],
  ['deflate', deflateRawSync],
  ['br', brotliCompressSync],
  ['zstd', zstdCompressSync],
])('a response in %s is decompressed', async (encoding, compress) => {
  using service = await localService((_, response) => {
    response.writeHead(200, { 'content-encoding': encoding }).end(compress('hello'));
  });
  expect(await sendRequest(service.address, sampleRequest(), enoughMs)).toMatchObject({
    body: Buffer.from('hello'),
    headers: [['date', expect.any(String)]],
  });
});

test('a response beyond the limit keeps its status, and has no body', async () => {
  using service = await localService((_, response) => {
    response.writeHead(201).write(Buffer.alloc(trafficBodyBytesMax + 1));
  });
  const response = await sendRequest(service.address, sampleRequest(), enoughMs);
  expect(response).toMatchObject({ status: 201, body: Buffer.alloc(0) });
});

test.each(['/before', '/within'])(
  'a connection that breaks %s the response is not retried',
  async (target) => {
    let count = 0;
    using service = await localService((request, response) => {
      count++;
      if (target === '/before') request.socket.destroy();
      else response.write('half', () => request.socket.destroy());
    });
    expect(await sendRequest(service.address, sampleRequest({ target }), enoughMs)).toBe('broken');
    expect(count).toBe(1);
  },
);

test('a response that never ends is a timeout, and an abort is not', async () => {
  using service = await localService((_, response) => void response.write('half'));
  expect(await sendRequest(service.address, sampleRequest(), 20)).toBe('timeout');
  const signal = AbortSignal.timeout(20);
  expect(await sendRequest(service.address, sampleRequest(), enoughMs, signal)).toBe('broken');
});
