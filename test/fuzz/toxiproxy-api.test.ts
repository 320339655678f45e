/**
 * The embedded Toxiproxy under requests of any kind, while data passes through its proxies: it
 * answers each in time, has no defect of its own (status 500), and serves on as if nothing had
 * been.
 */
import { once } from 'node:events';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { request } from '../../src/core/host/http.ts';
import { proxied } from '../../src/network/links/conformance/proxied.fixture.ts';
import { serveEmbedded, type EmbeddedToxiproxy } from '../../src/network/toxiproxy/serve.ts';
import { fuzz } from './fuzzing.ts';

const answerMsMax = 5000;

let server: EmbeddedToxiproxy;
beforeAll(async () => void (server = await serveEmbedded({ host: '127.0.0.1', port: 0, seed: 1 })));
afterAll(() => server[Symbol.asyncDispose]());

interface Call {
  readonly method: string;
  readonly path: string;
  readonly body: string;
  readonly headers: Readonly<Record<string, string>>;
}

async function send({ method, path, body, headers }: Call) {
  const signal = AbortSignal.timeout(answerMsMax);
  const { host, port } = server.address;
  const outgoing = request({ host, port, method, path, headers, agent: false, signal });
  const [incoming] = await once(outgoing.end(body), 'response', { signal });
  return { status: incoming.statusCode as number, body: await text(incoming) };
}

const list = () => send({ method: 'GET', path: '/proxies', body: '', headers: {} });

/** Values that are at home somewhere in the API, and some that are not. */
const value = fc.oneof(
  fc.constantFrom<unknown>('p', 'q', '', 'upstream', 'downstream', '127.0.0.1:0', '127.0.0.1:1'),
  fc.constantFrom<unknown>(0, 1, -1, 0.5, 1e9, 2 ** 53, 1e300, true, false, null, {}, []),
  fc.string({ unit: 'binary', maxLength: 5 }),
);
const oneOf = (words: string) => fc.constantFrom(...words.split(' '));
const type = oneOf('latency bandwidth slow_close timeout reset_peer slicer limit_data x');
const attribute = oneOf('latency jitter rate delay timeout bytes average_size size_variation');
const mostly = <T>(usual: fc.Arbitrary<T>): fc.Arbitrary<unknown> =>
  fc.oneof({ weight: 6, arbitrary: usual }, value);

const fields = fc.record(
  {
    name: mostly(fc.constantFrom('p', 'q')),
    listen: fc.constant('127.0.0.1:0'),
    upstream: mostly(fc.constant('127.0.0.1:1')),
    enabled: mostly(fc.boolean()),
    type: mostly(type),
    stream: mostly(fc.constantFrom('upstream', 'downstream')),
    toxicity: mostly(fc.double({ min: 0, max: 1 })),
    attributes: mostly(fc.dictionary(attribute, mostly(fc.nat(2000)))),
  },
  { requiredKeys: ['name', 'listen', 'upstream', 'type'] },
);
const body = fc.oneof(
  { weight: 8, arbitrary: fields.map((each) => JSON.stringify(each)) },
  { weight: 1, arbitrary: fc.array(fields, { maxLength: 3 }).map((each) => JSON.stringify(each)) },
  { weight: 1, arbitrary: fc.string({ unit: 'binary', maxLength: 30 }) },
);
const path = oneOf(
  '/proxies /populate /reset /version /proxies/p /proxies/q /%00 // /x ' +
    '/proxies/p/toxics /proxies/q/toxics /proxies/p/toxics/p /proxies/p/toxics/q',
);
const method = fc.constantFrom('GET', 'POST', 'POST', 'POST', 'PATCH', 'DELETE', 'PUT');
const call = fc.record({ method, path, body, headers: fc.constant({}) });

/** Bytes that are hardly HTTP; the server may answer or close, and has to live. */
const scraps =
  'GET |POST |CONNECT |/proxies| HTTP/1.1|\r\n|\r\n\r\n|Host: localhost|Content-Length: 5|' +
  'Content-Length: -1|Transfer-Encoding: chunked|ffffffff|{|\0';
const noise = fc
  .array(fc.constantFrom(...scraps.split('|')), { maxLength: 12 })
  .map((parts) => parts.join(''));

async function shout(bytes: string): Promise<void> {
  const socket = connect(server.address).on('error', () => {});
  await once(socket, 'connect');
  await new Promise((resolve) => socket.end(bytes, () => resolve(undefined)));
  socket.destroy();
}

test('any calls, in any order, with data on its way', async () => {
  const calls = fc.array(fc.oneof({ weight: 9, arbitrary: call }, noise), { maxLength: 12 });
  await fuzz(50, [calls], async (steps) => {
    await using proxy = await proxied(`http://127.0.0.1:${server.address.port}`, 'p');
    const { client, server: upstream } = await proxy.connect();
    for (const step of steps) {
      client.send('asked');
      upstream.send('answered');
      if (typeof step === 'string') await shout(step);
      else expect((await send(step)).status, JSON.stringify(step)).toBeLessThan(500);
    }
    for (const name of Object.keys(JSON.parse((await list()).body) as object)) {
      const gone = { method: 'DELETE', path: `/proxies/${encodeURIComponent(name)}` };
      await send({ ...gone, body: '', headers: {} });
    }
    await using fresh = await proxied(`http://127.0.0.1:${server.address.port}`);
    const pair = await fresh.connect();
    pair.client.send('still there');
    expect(String(await pair.server.receive(11))).toBe('still there');
  });
});

test('no call of a web page changes anything', async () => {
  const web = fc.constantFrom<Record<string, string>>(
    { host: 'rebound.example' },
    { host: '127.0.0.1.rebound.example:8474' },
    { origin: 'null' },
    { 'sec-fetch-site': 'same-origin', host: 'localhost' },
  );
  await fuzz(50, [call, web], async (each, headers) => {
    const before = await list();
    expect((await send({ ...each, headers })).status).toBe(403);
    expect(await list()).toEqual(before);
  });
});
