import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { classify } from '../../core/model/error-registry.ts';
import { httpClient, type HttpSend } from './http-client.ts';
import { ReadBack } from './read-back.ts';
import type { StoreCalls } from './store-session.ts';
import { decodeValue, encodeValue } from './stored-value.ts';

const { signal } = new AbortController();

async function sessionWith(
  status: number,
  body: string,
  calls: Partial<StoreCalls<HttpSend>> = {},
) {
  const requests: string[] = [];
  const server = createServer((request, response) => {
    void text(request).then((sent) => {
      requests.push(`${request.method} ${request.url} ${sent}`);
      return response.writeHead(status, { location: '/elsewhere' }).end(body);
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const session = await httpClient({
    put: (http, key, value) => http('POST', '/kv', { key, value }),
    get: (http, key) => http('GET', `/kv/${key}`),
    notLeader: /^307|not the leader/g,
    ...calls,
  })({ host: '127.0.0.1', port: (server.address() as AddressInfo).port });
  onTestFinished(() => {
    session.close();
    server.close();
  });
  return { session, requests };
}

test.each([
  [204, '', 'ok'],
  [200, '{"success":true,"error":""}', 'ok'],
  [200, '{"Err":"OK"}', 'ok'],
  [200, '{"success":false}', 'info'],
  [200, '{"error":"timeout"}', 'info'],
  [200, '{"status":"failed"}', 'info'],
  [404, '', 'info'],
  [500, 'leadership lost', 'info'],
  [500, 'node is not the leader', 'fail'],
  [200, 'not the leader', 'fail'],
  [307, '', 'fail'],
])('a put that gets %i %s is sent once, and is %s', async (status, body, type) => {
  const { session, requests } = await sessionWith(status, body);
  expect(await session.put('a', 7, signal).then(() => ({ type: 'ok' }), classify)).toMatchObject({
    type,
  });
  expect(requests).toEqual(['POST /kv {"key":"a","value":"7"}']);
});

test.each([
  [200, '7\n', 7],
  [200, '"7"', 7],
  [200, '', null],
  [404, 'no', null],
])('a get that gets %i %j returns %j', async (status, body, value) => {
  const { session } = await sessionWith(status, body);
  expect(await session.get('a', signal)).toBe(value);
});

test('an error in the body of a get is not a missing key', async () => {
  const { session } = await sessionWith(200, '{"error":"no quorum"}', {
    get: async (http) => ((await http('GET', '/')) as { value?: string }).value,
  });
  await expect(session.get('a', signal)).rejects.toThrow('no quorum');
});

test('compare-and-set may report a mismatch as no success', async () => {
  const { session, requests } = await sessionWith(200, '{"success":false}', {
    compareAndSet: async (http, key, from, to) =>
      ((await http('POST', `/${key}`, { from, to })) as { success: boolean }).success,
  });
  expect(await session['compare-and-set']('a', null, 1, signal)).toBe(false);
  expect(requests).toEqual(['POST /a {"from":null,"to":"1"}']);
});

test.each<[string, Partial<StoreCalls<HttpSend>>]>([
  ['still has FILL-IN', { get: (http) => http('GET', '/FILL-IN') }],
  ['which no put has written', {}],
  ['returned without a reply', { get: () => Promise.resolve(null) }],
])('a bug in the client is a usage error: %s', async (message, calls) => {
  const { session } = await sessionWith(200, '{"value":"7"}', calls);
  await expect(session.get('a', signal)).rejects.toMatchObject({
    code: 'usage',
    message: expect.stringContaining(message),
  });
});

test('a written key counts as missing only once a read has found a value', () => {
  let nowMs = 0;
  const readBack = new ReadBack(() => nowMs);
  const miss = (): void => readBack.missed('a', '404');
  expect(miss).not.toThrow();
  readBack.wrote('a');
  for (; nowMs < 5000; nowMs += 1000)
    expect(miss).toThrow(expect.objectContaining({ name: 'Error' }));
  expect(miss).toThrow(expect.objectContaining({ code: 'usage' }));
  readBack.found();
  expect(miss).not.toThrow();
});

test('every value survives as a string that needs no escaping', async () => {
  const values = fc.oneof(
    fc.integer(),
    fc.string(),
    fc.string({ unit: 'binary' }),
    fc.constant(null),
  );
  await fc.assert(
    fc.property(values, (value) => {
      expect(encodeValue(value)).toMatch(/^[\w-]+$/);
      expect(decodeValue(encodeValue(value))).toBe(value);
    }),
  );
});
