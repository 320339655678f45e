import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { classify } from '../../core/model/error-registry.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { fail, isOperationError, ok } from '../../core/seams/client.ts';
import { actionsClient } from './client.ts';
import type { ActionContext, ActionsDefinition } from './define-actions.ts';
import type { HttpError } from './exchange.ts';
import { stateOf } from './run-state.fixture.ts';

let server: Server;
let received = 0;
const portOf = (listening: Server): number => (listening.address() as AddressInfo).port;

beforeAll(async () => {
  server = createServer((request, response) => {
    const [, route = '', argument = ''] = request.url!.split('/');
    received += 1;
    void request.toArray().then((chunks) => {
      const { method, url, headers } = request;
      if (route === 'status') return response.writeHead(Number(argument)).end('{"why":"so"}');
      if (route === 'mirror') return response.end(chunks.join(''));
      if (route === 'text') return response.setHeader('content-type', 'text/plain').end('12');
      if (route === 'empty') return response.writeHead(204).end();
      if (route === 'reset') return request.socket.resetAndDestroy();
      if (route === 'half')
        return response
          .writeHead(200, { 'content-length': 9 })
          .write('{', () => response.destroy());
      if (route === 'hang') return server.emit('hanging');
      return response.end(JSON.stringify({ method, url, headers, body: chunks.join('') }));
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
});
afterAll(() => {
  server.closeAllConnections();
  server.close();
});

interface Given extends Partial<ActionsDefinition> {
  readonly port?: number;
  readonly signal?: AbortSignal;
}

async function performed(action: (context: ActionContext) => unknown, given: Given = {}) {
  const { port = portOf(server), signal = new AbortController().signal } = given;
  const notes: unknown[] = [];
  let requests = (): readonly string[] => [];
  let close = (): void => {};
  const perform = actionsClient(
    stateOf({ ...given, actions: { act: action } }, port).state,
    { token: 't' },
    {
      seed: '1',
      thread: 0,
      onPrepare() {},
      options: {},
      node: 'api' as NodeId,
      nodes: { api: { host: '127.0.0.1', port, others: {} } },
      note: (name, value) => void notes.push([name, value]),
      describeRequests: (describe) => void (requests = describe),
      onClose: (closing) => void (close = closing),
    },
  );
  const completion = await perform({ f: 'act', key: 3, value: 17 }, signal).then(
    (value) => (isOperationError(value) ? classify(value) : ok(value)),
    classify,
  );
  close();
  return { ...completion, requests: requests(), notes };
}

describe('http', () => {
  test('sends JSON with the id of the action, and parses the response', async () => {
    const headers = { Authorization: 'secret' };
    const post = ({ http, id, key }: ActionContext) =>
      http.post(`/echo/é ${key}?a=b`, { id }, { headers: { 'Idempotency-Key': id } });
    expect(await performed(post, { headers })).toMatchObject({
      type: 'ok',
      requests: ['POST /echo/%C3%A9%203?a=b → 200'],
      value: {
        body: '{"id":17}',
        headers: {
          'content-type': 'application/json',
          'x-dsp-action': '17',
          'idempotency-key': '17',
          authorization: 'secret',
        },
      },
    });
  });

  test('sends a form as a form, and a string as it is if its type is given', async () => {
    const csv = { headers: { 'Content-Type': 'text/csv' } };
    const send = async ({ http }: ActionContext) => [
      (await http.put('/echo', new URLSearchParams({ a: 'b c' }))).body,
      (await http.patch('/echo', 'a,b', csv)).body,
      (await http.post('/echo', 'a,b')).body,
    ];
    expect(await performed(send)).toMatchObject({ value: ['a=b+c', 'a,b', '"a,b"'] });
  });

  test('returns plain text as a string, and nothing for an empty body', async () => {
    expect(await performed(({ http }) => http.get('/text'))).toMatchObject({ value: '12' });
    expect(await performed(({ http }) => http.delete('/empty'))).toMatchObject({ value: null });
  });

  test.each([
    ['/status/202', 'ok', '202'],
    ['/status/302', 'info', '302'],
    ['/status/404', 'fail', '404'],
    ['/status/408', 'info', '408'],
    ['/status/429', 'fail', '429'],
    ['/status/499', 'info', '499'],
    ['/status/503', 'info', '503'],
    ['/reset', 'info', 'reset'],
    ['/half', 'info', 'reset'],
  ])('%s is %s, and is sent once', async (path, type, reply) => {
    const before = received;
    const requests = [`POST ${path} → ${reply}`];
    expect(await performed(({ http }) => http.post(path))).toMatchObject({ type, requests });
    expect(received - before).toBe(1);
  });

  test('records a 5xx response, even if the action catches the error', async () => {
    const act = ({ http }: ActionContext) => http.post('/status/503').catch(() => {});
    const response = { request: 'POST /status/503', status: 503, body: '{"why":"so"}' };
    expect((await performed(act)).notes).toEqual([
      ['server-error', { action: 'act', id: 17, node: 'api', ...response }],
    ]);
    expect((await performed(({ http }) => http.post('/status/409'))).notes).toEqual([]);
  });

  test('a refused connection is fail', async () => {
    const closed = createServer().listen(0, '127.0.0.1');
    await once(closed, 'listening');
    const port = portOf(closed);
    await once(closed.close(), 'close');
    const result = await performed(({ http }) => http.post('/x'), { port });
    expect(result).toMatchObject({ type: 'fail', requests: ['POST /x → refused'] });
  });

  test('a request that is abandoned is info, and the next one is not sent', async () => {
    const timeout = new AbortController();
    server.once('hanging', () => timeout.abort());
    const twice = ({ http }: ActionContext) => http.post('/hang').catch(() => http.post('/echo'));
    expect(await performed(twice, { signal: timeout.signal })).toMatchObject({
      type: 'info',
      requests: ['POST /hang → no reply'],
      notes: [],
    });
  });
});

describe('the outcome of an action', () => {
  test.each([
    ['get', '/echo', 'fail'],
    ['post', '/status/409', 'fail'],
    ['post', '/echo', 'info'],
    ['post', '/status/500', 'info'],
  ] as const)('that is refused after %s %s is %s', async (method, path, type) => {
    const result = await performed(async ({ http }) => {
      await http[method](path).catch(() => {});
      await http.post('/status/409');
    });
    expect(result.type).toBe(type);
  });

  test('can be overridden, with the status and body at hand', async () => {
    const result = await performed(({ http }) =>
      http
        .post('/status/503')
        .catch(({ status, body }: HttpError) => fail(`${status} ${body.why}`)),
    );
    expect(result).toMatchObject({ type: 'fail', error: '503 so' });
  });

  test('keeps a result that JSON cannot hold, or that is long, as a description', async () => {
    const circular: Record<string, unknown> = {};
    circular['self'] = circular;
    const long = () => 'x'.repeat(20_000);
    expect(await performed(() => ({ n: 5n }))).toMatchObject({ value: { n: '5' } });
    expect(await performed(() => circular)).toMatchObject({ value: expect.stringMatching(/Circ/) });
    expect(await performed(long)).toMatchObject({ value: '[20002 characters of JSON]' });
    const checks = [{ checker: 'set' }];
    expect(await performed(long, { checks })).toMatchObject({ value: long() });
  });

  test('draws the same values for the same id', async () => {
    const draw = ({ random }: ActionContext) => random.fraction();
    expect(await performed(draw)).toEqual(await performed(draw));
  });
});

describe('errors in a 200', () => {
  const graphQl = { data: null, errors: [{ message: 'no' }] };
  const rpc = { jsonrpc: '2.0', id: 1, error: { code: -32_000, message: 'no' } };

  test.each<[unknown, string]>([
    [graphQl, 'info'],
    [rpc, 'info'],
    [[{ jsonrpc: '2.0', id: 2, result: 1 }, rpc], 'info'],
    [{ id: 1, result: null, error: 'no' }, 'info'],
    [{ id: 1, result: null, error: null }, 'ok'],
    [{ data: {}, errors: [] }, 'ok'],
    [{ imported: 3, errors: graphQl.errors }, 'ok'],
  ])('%j is %s', async (body, type) => {
    const result = await performed(({ http }) => http.post('/mirror', body));
    expect([result.type, result.notes.length]).toEqual([type, type === 'ok' ? 0 : 1]);
  });

  test('explain a TypeError that follows', async () => {
    const result = await performed(
      async ({ http }) => (await http.post('/mirror', graphQl)).data.id,
    );
    expect(result).toMatchObject({ error: 'HTTP 200 with errors', notes: [['server-error', {}]] });
  });

  test('can be classified by the action', async () => {
    const refused = async ({ http }: ActionContext) =>
      fail((await http.post('/mirror', graphQl)).errors[0].message);
    const allowed = ({ http }: ActionContext) =>
      http.post('/mirror', graphQl, { allowErrors: true });
    expect(await performed(refused)).toMatchObject({ type: 'fail', error: 'no' });
    expect(await performed(allowed)).toMatchObject({ type: 'ok' });
  });
});

test.each([
  ['/status/201/17', true],
  ['/status/201/login', false],
  ['/status/202/17', false],
  ['/status/500/17', false],
])('a failed read after POST %s is a failed read-back: %s', async (path, isReadBack) => {
  const { notes } = await performed(async ({ http }) => {
    await http.post(path).catch(() => {});
    await http.get('/status/404');
  });
  expect(notes.flat().includes('read-back-failed')).toBe(isReadBack);
});

describe('what an action throws', () => {
  test.each([
    [() => assert.deepEqual([{ seat: 4 }], []), 'expected [], got [{"seat":4}]'],
    [() => assert.ok(false, 'order 4\nis late'), 'order 4 is late'],
    [() => expect(4).toBe(5), 'expected 4 to be 5 // Object.is equality'],
  ])('is a violation if it is a failed assertion: %#', async (action, message) => {
    const failure = {
      action: 'act',
      id: 17,
      message,
      rows: expect.arrayContaining([expect.arrayContaining([4])]),
    };
    expect(await performed(action)).toMatchObject({
      type: 'info',
      notes: [['assertion-failed', failure]],
    });
  });

  test.each<[(context: ActionContext) => unknown, string]>([
    [async ({ http }) => (await http.get('/echo')).a.b, 'Cannot read properties of undefined'],
    [({ nodes }) => nodes['apii']!.url, 'nodes.apii is not known: did you mean api?'],
    [({ http }) => http.get('echo'), 'http.get takes a path that begins with /'],
    [({ http }) => http.get('/echo', { a: 1 } as object), 'http.get has no option a'],
    [({ http }) => void http.get('/echo').catch(() => {}), 'is an await missing?'],
  ])('is an error in the workload if the language raised it: %#', async (action, words) => {
    expect(await performed(action)).toMatchObject({
      type: 'info',
      notes: [['workload-error', { message: expect.stringContaining(words) }]],
    });
  });

  test.each([
    new Error('Connection terminated'),
    new TypeError('fetch failed', { cause: 'reset' }),
  ])('is only an unknown outcome if it may come from a fault: %s', async (thrown) => {
    expect(await performed(() => Promise.reject(thrown))).toMatchObject({
      type: 'info',
      notes: [],
    });
  });
});
