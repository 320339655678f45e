import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createLocalServer, request } from './http.ts';

const server = createLocalServer((_, response) => response.end('done'));
let port = 0;

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  port = (server.address() as AddressInfo).port;
});
afterAll(() => void server.close());

async function statusFor(headers: Record<string, string>): Promise<number | undefined> {
  const [response] = await once(
    request({ host: '127.0.0.1', port, agent: false, headers }).end(),
    'response',
  );
  response.resume();
  return response.statusCode;
}

test.each([
  'localhost',
  'LOCALHOST:8474',
  '127.0.0.1:8474',
  '127.3.2.1',
  '[::1]:8474',
  // The port of a tunnel.
  'localhost:9000',
])('a request for host %s gets a response', async (host) => {
  expect(await statusFor({ host })).toBe(200);
});

test("Node's fetch gets a response, although it sends one header that browsers send", async () => {
  const answer = await fetch(`http://localhost:${port}/`, { method: 'POST', body: '{}' });
  expect(await answer.text()).toBe('done');
});

test.each([
  'rebound.example:8474',
  '127.0.0.1.rebound.example',
  'localhost.rebound.example',
  '10.0.0.1',
  '1270.0.0.1',
  'a b',
])('a page of %s, which DNS rebinding has led here, is refused', async (host) => {
  expect(await statusFor({ host })).toBe(403);
});

test.each([
  { origin: 'http://page.example' },
  { origin: 'null' },
  { 'sec-fetch-site': 'cross-site' },
  { 'sec-fetch-site': 'same-origin' },
])('a request of a web page to localhost is refused: %j', async (headers) => {
  expect(await statusFor({ host: 'localhost', ...headers })).toBe(403);
});
