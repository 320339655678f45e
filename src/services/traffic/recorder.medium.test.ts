import { once } from 'node:events';
import {
  type IncomingMessage,
  request as post,
  type RequestListener,
  type ServerResponse,
} from 'node:http';
import { text } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { trafficBodyBytesMax } from './bodies.ts';
import { type HeaderPair, headerOf, type TrafficEntry } from './messages.ts';
import { openRecorder, type RecorderOptions } from './recorder.ts';
import { sendRequest } from './send.ts';
import { localService, sampleRequest } from './service.fixture.ts';

async function recording(handler: RequestListener, options: Partial<RecorderOptions> = {}) {
  const service = await localService(handler);
  onTestFinished(() => service[Symbol.dispose]());
  const entries: TrafficEntry[] = [];
  const stop = new AbortController();
  const recorder = await openRecorder({
    upstream: service.address,
    signal: stop.signal,
    async record(forward) {
      const entry = await forward();
      if (entry !== undefined) entries.push(entry);
    },
    patienceMs: 60_000,
    ...options,
  });
  onTestFinished(async () => {
    stop.abort();
    await recorder[Symbol.asyncDispose]();
  });
  const address = { host: '127.0.0.1', port: Number(new URL(recorder.url).port) };
  const targets = (): string[] => entries.map(({ request }) => request.target);
  return { service, recorder, entries, address, targets };
}

test('the client gets the response as it is, and the recording gets it decompressed', async () => {
  const { recorder, entries } = await recording((request, response) => {
    response.writeHead(201, { 'content-encoding': 'gzip' }).end(gzipSync(request.headers.host!));
  });
  const { host } = new URL(recorder.url);
  const headers = { 'if-none-match': '*' };
  const response = await fetch(`${recorder.url}/a?b`, { method: 'PUT', body: 'x', headers });
  expect(await response.text()).toBe(host);
  await recorder.drained();
  expect(entries).toMatchObject([
    {
      request: { method: 'PUT', target: '/a?b', body: Buffer.from('x') },
      response: { status: 201, body: Buffer.from(host) },
    },
  ]);
  const names = entries[0]!.request.headers.map(([name]) => name);
  expect(names).toContain('if-none-match');
  expect(names.join()).not.toMatch(/accept-encoding|connection|content-length/);
});

test('the next request waits until record has resolved', async () => {
  const events: string[] = [];
  const record: RecorderOptions['record'] = async (forward) => {
    await forward();
    await new Promise((resolve) => setTimeout(resolve, 5));
    events.push('recorded');
  };
  const { recorder } = await recording(
    (_, response) => void response.end(`${events.push('served')}`),
    { record },
  );
  await Promise.all([1, 2, 3].map(() => fetch(recorder.url)));
  await recorder.drained();
  expect(events.join(' ')).toBe('served recorded served recorded served recorded');
});

test('an error of record surfaces, and later requests are refused', async () => {
  const record = () => Promise.reject(new Error('no database'));
  const { recorder } = await recording((_, response) => void response.end(), { record });
  expect((await fetch(recorder.url)).status).toBe(503);
  expect((await fetch(recorder.url)).status).toBe(503);
  await expect(recorder[Symbol.asyncDispose]()).rejects.toThrow('no database');
});

test('assets, event streams and WebSockets work, block nothing and are not recorded', async () => {
  const { recorder, service, targets } = await recording(({ url }, response) => {
    if (url === '/events')
      response.writeHead(200, { 'content-type': 'text/event-stream' }).write('data: 1\n\n');
    else
      response
        .writeHead(200, { 'content-type': url === '/style' ? 'text/css' : 'text/html' })
        .end('x');
  });
  new WebSocketServer({ server: service.server }).on('connection', (socket) => socket.send('hi'));
  const socket = new WebSocket(recorder.url.replace('http', 'ws')).on('error', () => {});
  expect(String((await once(socket, 'message'))[0])).toBe('hi');
  const events = (await fetch(`${recorder.url}/events`)).body!.getReader();
  expect(Buffer.from((await events.read()).value as Uint8Array).toString()).toBe('data: 1\n\n');
  for (const path of ['/style', '/page'])
    expect(await (await fetch(recorder.url + path)).text()).toBe('x');
  await recorder.drained();
  expect(targets()).toEqual(['/page']);
  expect(recorder.skipped.map(({ why }) => why)).toEqual(['WebSockets', 'event streams', 'assets']);
});

test.each(['h2c', 'TLS/1.2'])(
  'a request that offers an upgrade to %s is recorded',
  async (upgrade) => {
    const { recorder, entries } = await recording((request, response) => request.pipe(response));
    for (const body of ['first', '', 'third']) {
      const headers = { connection: 'Upgrade', upgrade };
      const sent = post(recorder.url, { method: 'POST', headers }).end(body);
      const [response] = (await once(sent, 'response')) as [IncomingMessage];
      expect(await text(response)).toBe(body);
    }
    await recorder.drained();
    expect(entries.map(({ request }) => String(request.body))).toEqual(['first', '', 'third']);
  },
);

test('a request that calls back into the proxy is overtaken, and still recorded', async () => {
  const { recorder, targets } = await recording(
    ({ url, headers }, response) => {
      if (url === '/inner') response.end();
      else void fetch(`http://${headers.host}/inner`).then(() => response.end());
    },
    { patienceMs: 20 },
  );
  expect((await fetch(`${recorder.url}/outer`, { method: 'POST' })).status).toBe(200);
  await recorder.drained();
  expect(targets()).toEqual(['/inner', '/outer']);
  expect(recorder).toMatchObject({ requestCount: 2, overtakenCount: 1, skipped: [] });
});

test('a read that is overtaken again is a long poll, and is no longer recorded', async () => {
  let waiting: ServerResponse | undefined;
  const { recorder, targets } = await recording(
    ({ url }, response) => {
      if (url === '/poll') return void (waiting = response);
      waiting!.end();
      waiting = undefined;
      response.end();
    },
    { patienceMs: 20 },
  );
  for (let round = 0; round < 3; round++) {
    const poll = fetch(`${recorder.url}/poll`);
    await vi.waitUntil(() => waiting, { interval: 5, timeout: 30_000 });
    await Promise.all([poll, fetch(`${recorder.url}/news`, { method: 'POST' })]);
  }
  await recorder.drained();
  expect(targets().toSorted()).toEqual(['/news', '/news', '/news', '/poll']);
  expect(recorder.skipped).toEqual([{ why: 'long polls', count: 2 }]);
});

test('disposal does not wait for a request that never ends, and reports it', async () => {
  const { recorder, service } = await recording(() => {}, { patienceMs: 20 });
  const pending = fetch(recorder.url, { method: 'POST' }).catch(() => 'cut');
  await once(service.server, 'request');
  await recorder[Symbol.asyncDispose]();
  expect(await pending).toBe('cut');
  expect(recorder.skipped).toEqual([{ why: 'requests that had not ended', count: 1 }]);
});

test('a write is recorded even if its client has left', async () => {
  const { recorder, service, targets } = await recording(() => {});
  const leave = new AbortController();
  const pending = fetch(recorder.url, { method: 'POST', signal: leave.signal }).catch(() => {});
  const [, response] = (await once(service.server, 'request')) as [unknown, ServerResponse];
  leave.abort();
  await pending;
  response.end('done');
  await recorder.drained();
  expect(targets()).toEqual(['/']);
});

test('a request beyond the limit passes, but is not recorded', async () => {
  const { recorder } = await recording((request, response) => {
    let length = 0;
    request
      .on('data', (chunk: Buffer) => (length += chunk.length))
      .on('end', () => response.end(`${length}`));
  });
  const body = Buffer.alloc(trafficBodyBytesMax + 2 ** 20);
  expect(await (await fetch(recorder.url, { method: 'PUT', body })).text()).toBe(`${body.length}`);
  await recorder.drained();
  expect(recorder.skipped).toEqual([{ why: 'requests of more than 32 MB', count: 1 }]);
});

test('a service that drops the connection gives a 502', async () => {
  const { recorder } = await recording((request) => void request.socket.destroy());
  expect((await fetch(recorder.url)).status).toBe(502);
  expect(recorder.requestCount).toBe(0);
});

test("only a redirect to the service's own address leads back to the proxy", async () => {
  const { service, address } = await recording(
    ({ url }, response) => void response.writeHead(302, { location: url!.slice(1) }).end(),
    { aliases: [{ host: 'api', port: 3000 }] },
  );
  const redirect = async (location: string): Promise<unknown> => {
    const response = await sendRequest(address, sampleRequest({ target: `/${location}` }), 60_000);
    return typeof response === 'string' ? response : headerOf(response, 'location');
  };
  expect(await redirect(`http://127.0.0.1:${service.address.port}/a?b`)).toBe(
    'http://localhost/a?b',
  );
  expect(await redirect('http://localhost:3000/a')).toBe('http://localhost/a');
  expect(await redirect('http://login.invalid:3000/a')).toBe('http://login.invalid:3000/a');
});

const browser = { 'user-agent': 'Mozilla/5.0' };

test.each([
  [200, { ...browser, 'sec-fetch-site': 'same-origin', origin: 'null' }],
  [200, { ...browser, 'sec-fetch-site': 'cross-site', origin: 'http://localhost:5173' }],
  [200, { origin: 'https://cors-test.invalid' }],
  [200, { host: 'tenant.localhost' }],
  [403, { ...browser, 'sec-fetch-site': 'cross-site', origin: 'https://page.invalid' }],
  [403, { ...browser, 'sec-fetch-site': 'cross-site' }],
  [403, { ...browser, origin: 'https://page.invalid' }],
  [403, { host: 'rebound.invalid' }],
])('a request gets %i with the headers %j', async (status, given) => {
  const { address } = await recording((_, response) => void response.end());
  const headers = Object.entries(given) as HeaderPair[];
  expect(await sendRequest(address, sampleRequest({ headers }), 60_000)).toMatchObject({ status });
});

test('a page of another site gets no WebSocket', async () => {
  const { recorder } = await recording(() => {});
  const socket = new WebSocket(recorder.url.replace('http', 'ws'), {
    origin: 'https://page.invalid',
    headers: browser,
  });
  expect(String((await once(socket, 'error'))[0])).toContain('403');
});

test('a port that is in use is named', async () => {
  using service = await localService(() => {});
  const { port } = service.address;
  await expect(recording(() => {}, { port })).rejects.toThrow(`port ${port}: it is in use`);
});
