import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, expectTypeOf, test } from 'vitest';
import type { NodeId } from '../../core/model/ids.ts';
import { realSurroundings } from '../../core/seams/surroundings.ts';
import { defineWorkload } from '../../config/definitions/define-workload.ts';
import { Cookies, WebSession } from './cookies.ts';
import type { HttpExchange } from './exchange.ts';
import { HttpConnections } from './http.ts';
import { stateOf } from './run-state.fixture.ts';

/** Responds with the status, body and headers in the query; by default it echoes the request. */
const server = createServer((request, response) => {
  const { method, url, headers } = request;
  const {
    status = 200,
    text,
    ...sent
  } = Object.fromEntries(new URL(url!, 'http://a').searchParams);
  void request.toArray().then((chunks) => {
    const body = text ?? JSON.stringify({ method, headers, body: chunks.join('') });
    return response
      .writeHead(Number(status), sent)
      .end(sent['content-encoding'] ? gzipSync(body) : body);
  });
});
const port = (): number => (server.address() as AddressInfo).port;
beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void server.close());

const { signal } = new AbortController();

function client() {
  const exchanges: HttpExchange[] = [];
  const connections = new HttpConnections({ host: '127.0.0.1', port: port() }, realSurroundings);
  const use = { headers: {}, signal, exchanges, session: new WebSession(), onRequest() {} };
  return { exchanges, http: connections.http(use) };
}

test('cookies and headers stay with their client', async () => {
  const { http } = client();
  const other = client().http;
  await http.get('/?set-cookie=a=1; Secure; Domain=shop.example');
  http.headers['X-Team'] = 'red';
  const headers = { host: 'localhost', cookie: 'a=1', 'x-team': 'red' };
  expect(await http.get('/')).toMatchObject({ headers });
  expect(await other.get('/')).not.toHaveProperty('headers.cookie');
  const own = { headers: { host: 'shop', cookie: 'b=2' } };
  expect(await http.get('/', own)).toMatchObject(own);
});

test.each([
  ['a=2; Max-Age=1', 'a=2'],
  ['a=2; Expires=Sat, 02 Jan 2010 00:00:00 GMT', 'a=2'],
  ['a=2; Path=/admin', 'a=1'],
  ['a=; Max-Age=0', ''],
  ['a=; Expires=Thu, 31 Dec 2009 00:00:00 GMT', ''],
  ['nonsense', 'a=1'],
])("the cookie %s is judged by the service's clock", (line, header) => {
  const cookies = new Cookies();
  cookies.store('/login', ['a=1', line], 'Fri, 01 Jan 2010 00:00:00 GMT');
  expect(cookies.headerFor('/orders')).toBe(header);
});

test('decodes gzip, and keeps 64-bit integers exact in both directions', async () => {
  const { http } = client();
  const text = '[9007199254740993,9007199254740991,0.12345678901234566]';
  expect(await http.get(`/?content-encoding=gzip&text=${text}`)).toEqual([
    '9007199254740993',
    2 ** 53 - 1,
    0.12345678901234566,
  ]);
  expect(await http.post('/', [2n ** 53n + 1n])).toMatchObject({ body: '[9007199254740993]' });
  await expect(http.get('/?content-encoding=br')).rejects.toThrow('cannot decode br');
});

test('sends FormData that Node.js can parse', async () => {
  const form = new FormData();
  form.set('a "name"', 'é');
  form.set('file', new File(['--\r\n'], 'a.txt'));
  const { body, headers } = await client().http.post<{
    body: string;
    headers: Record<string, string>;
  }>('/', form);
  const parsed = await new Response(body, { headers }).formData();
  expect(parsed.get('a "name"')).toBe('é');
  expect(await (parsed.get('file') as File).text()).toBe('--\r\n');
});

test('a redirect is read or followed on request, but not to another host or for ever', async () => {
  const { http } = client();
  const path = '/?status=303&location=/next&set-cookie=a=1';
  const follow = (from: string) => http.post(from, 1, { follow: true });
  expect(await follow(path)).toMatchObject({ method: 'GET', body: '', headers: { cookie: 'a=1' } });
  expect(await follow(path.replace('303', '307'))).toMatchObject({ method: 'POST', body: '1' });
  expect(await http.send('post', path)).toMatchObject({
    status: 303,
    headers: { location: '/next' },
  });
  await expect(http.post(path)).rejects.toThrow('follow: true');
  for (const location of [`http://127.0.0.1:${port()}/`, '%23again'])
    await expect(follow(`/?status=302&location=${location}`)).rejects.toThrow('→ 302');
  await expect(http.send('POST', '/?status=500')).rejects.toMatchObject({ outcome: 'info' });
});

test.each([
  '{ buy }',
  'mutation A($in: In = { note: ")" }) { # {no}\n result: buy(in: $in) { id } }',
  'fragment F on Order { lines { id } } mutation { buy { ...F } }',
])('graphql resolves to data, and names the first field of %j', async (query) => {
  const { http, exchanges } = client();
  expect(await http.graphql('/?text={"data":{"buy":1}}', query)).toEqual({ buy: 1 });
  expect(exchanges[0]!.request).toMatch(/ \(buy\)$/);
});

test.each(['{"data":{},"errors":[{}]}', 'a page'])('graphql rejects %s', async (text) => {
  await expect(client().http.graphql(`/?text=${text}`, '{ a }')).rejects.toThrow(`200 ${text}`);
});

test('results reach later functions with their types, and a key is prepared once', async () => {
  const keys: number[] = [];
  const definition = defineWorkload({
    keys: 1,
    setUp: ({ http }) => http.get<{ method: string }>('/'),
    login: ({ data, client: number }) => `${data.method} ${number}`,
    prepare: ({ user, key }) => (keys.push(key), [user]),
    actions: { act: ({ prepared }) => expectTypeOf(prepared).toEqualTypeOf<string[]>() },
  });
  const { state, notes } = stateOf(definition, port());
  await state.setUp(signal);
  await Promise.all([1, 2, 2].map((key) => state.prepare(key, 'api' as NodeId)));
  expect([keys, state.prepared.get(2), notes]).toEqual([[1, 2], ['GET 0'], []]);
});

test.each([
  ['get', 2, 0],
  ['post', 1, 1],
] as const)(
  'setUp is repeated after a 503 only if nothing has changed: %s',
  async (first, ...expected) => {
    let calls = 0;
    const definition = defineWorkload({
      setUp: ({ http }) => http[first]('/').then(() => http.post(calls++ ? '/' : '/?status=503')),
      actions: {},
    });
    const { state, notes } = stateOf(definition, port());
    await state.setUp(signal);
    expect([calls, notes.length]).toEqual(expected);
  },
);
