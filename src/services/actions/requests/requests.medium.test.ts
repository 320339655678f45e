import assert from 'node:assert/strict';
import { getRandomValues, randomBytes, randomInt, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import type { NodeId } from '../../../core/model/ids.ts';
import { fail } from '../../../core/seams/client.ts';
import type { ActionsDefinition } from '../define-actions.ts';
import { inspectionsOf } from '../inspections.ts';
import { stateOf } from '../run-state.fixture.ts';
import { ActionRequests } from './requests.ts';

type Action = ActionsDefinition['actions'][string];

const call = { action: 'act', client: 1, node: 'api' as NodeId, key: 1, id: 7 };
const ms = 60_000;

/** The server takes its responses from `script`, and otherwise echoes the request's body. */
async function open(act: Action, more: Partial<ActionsDefinition> = {}) {
  const received: string[] = [];
  const script: [status: number | 'reset' | 'hang', body?: unknown][] = [];
  const server = createServer((request, response) => {
    void request.toArray().then((chunks) => {
      const count = received.push(
        [request.url, request.headers.cookie, ...chunks].join(' ').trim(),
      );
      const [status, body] = script.shift() ?? [200];
      if (typeof status === 'string') return status === 'reset' && request.socket.destroy();
      response.writeHead(status, { 'set-cookie': `n=${count}`, location: '/next' });
      return response.end(JSON.stringify(body) ?? chunks.join(''));
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const { port } = server.address() as AddressInfo;
  const { state, context, notes } = stateOf({ actions: { act }, ...more }, port);
  const requests = new ActionRequests(state, context, inspectionsOf(state));
  onTestFinished(() => requests.close());
  return { requests, received, script, notes };
}

/** A replay does not get the same value again. */
const libraryId = (): string => `id${getRandomValues(Buffer.alloc(16)).toString('hex')}`;

const buy: Action = async ({ http }) => {
  const order = await http.post('/buy', {});
  if (order.refusal) return fail(order.refusal);
  return assert(!order.isWrong, 'wrong order');
};

test.each([
  [201, {}, { outcome: 'accepted', status: '201' }, 'ok'],
  [409, {}, { outcome: 'refused', status: '409' }, 'fail'],
  [200, { refusal: 'no item 12' }, { outcome: 'refused', status: '200 no item #' }, 'fail'],
  [200, { isWrong: 1 }, { outcome: 'accepted', status: '200', assertion: 'wrong order' }, 'info'],
  [200, { errors: [{ message: 'x' }] }, { outcome: 'failed', status: '200 with errors' }, 'info'],
  [500, {}, { outcome: 'failed', status: '500' }, 'info'],
  ['reset', {}, { outcome: 'failed', status: 'no reply' }, 'info'],
  ['hang', {}, { outcome: 'timeout', status: 'no reply' }, 'info'],
] as const)('the response %s %j is %j', async (status, body, expected, outcome) => {
  const { requests, script } = await open(buy);
  const paused = await requests.begin(call);
  script.push([status, body]);
  const reply = await paused.send(status === 'hang' ? 1 : ms);
  expect([{ ...reply, digest: undefined }, paused.performed(reply).outcome]).toEqual([
    expected,
    outcome,
  ]);
  expect(paused.performed().outcome).toBe('info');
});

test('send repeats only the current request, and a half-done action is info', async () => {
  const { requests, received, script } = await open(async ({ http }) => {
    await Promise.all([http.post('/a'), http.post('/b')]);
    await sleep(1);
    await http.post('/c');
  });
  const paused = await requests.begin(call);
  expect(paused.performed(await paused.send(ms)).outcome).toBe('info');
  await paused.advance(ms);
  await paused.advance(ms);
  script.push([409]);
  expect(paused.performed(await paused.send(ms)).outcome).toBe('info');
  expect(paused.performed(await paused.send(ms)).outcome).toBe('ok');
  expect(received).toEqual(['/a', '/a', '/b', '/c n=3', '/c n=3']);
});

test('a 5xx is failed, and is not retried', async () => {
  const { requests, received, script } = await open(({ http }) =>
    http.post('/a').catch(() => http.post('/a')),
  );
  script.push([503]);
  expect((await (await requests.begin(call)).send(ms)).outcome).toBe('failed');
  expect(received).toEqual(['/a']);
});

test('a random value is sent unchanged, and causes no refusal or failed assertion', async () => {
  const { requests, received, script } = await open(async ({ http }) => {
    const reference = libraryId();
    const order = await http.post('/a', { reference, short: reference.split('') });
    if (order.reference !== reference) return fail('taken');
    return assert.equal(order.short.join(''), reference);
  });
  const paused = await requests.begin(call);
  expect(await paused.send(ms)).toEqual({
    outcome: 'accepted',
    status: '200',
    digest: expect.any(String),
  });
  script.push([200, {}]);
  expect((await paused.send(ms)).status).toBe('200 taken');
  expect(received[1]).toBe(received[0]);
});

test('an assertion counts although the action sends a new id each time', async () => {
  const { requests, script } = await open(async ({ http, id }) => {
    const sent = { reference: libraryId(), id };
    assert.deepEqual(await http.post('/a', sent), sent);
  });
  const paused = await requests.begin(call);
  expect((await paused.send(ms)).assertion).toBeUndefined();
  script.push([200, { id: 8 }]);
  expect((await paused.send(ms)).assertion).toBeDefined();
  expect(requests.uncheckedAssertions()).toEqual([]);
});

test.each<[string, () => unknown]>([
  ['Date.now', () => Date.now()],
  ['a part of Date.now', () => Date.now() % 1000],
  ['new Date', () => new Date().toISOString()],
  ['a later date', () => new Date(Date.now() + 3_600_000).toISOString()],
  ['Math.random', () => Math.floor(Math.random() * 1000)],
  ['randomUUID', () => randomUUID().slice(0, 5)],
  ['the global randomUUID', () => crypto.randomUUID().slice(0, 5)],
  ['randomInt', () => randomInt(1000)],
  ['randomBytes', () => randomBytes(2).toString('hex')],
])('an assertion counts in an action that sends a value of %s', async (_, generate) => {
  const { requests, received, script } = await open(async ({ http }) => {
    await http.post('/first', { value: generate() });
    const value = generate();
    const order = await http.post('/a', { value });
    assert.equal(order.value, value);
    assert(!order.isWrong, 'wrong order');
  });
  const paused = await requests.begin(call);
  await paused.advance(ms);
  await sleep(3);
  const reply = await paused.send(ms);
  expect([reply.assertion, paused.performed(reply).outcome]).toEqual([undefined, 'ok']);
  script.push([200, { ...JSON.parse(received[1]!.split(' ').at(-1)!), isWrong: true }]);
  expect((await paused.send(ms)).assertion).toBe('wrong order');
  expect(requests.uncheckedAssertions()).toEqual([]);
});

test('each call of an action gets new random values, and close restores the globals', async () => {
  const globals = (): unknown[] => [Date, Reflect.get(Date, 'now'), Reflect.get(Math, 'random')];
  const plain = globals();
  const { requests, received } = await open(({ http }) => http.post('/a', [Math.random()]));
  for (let n = 0; n < 2; n++) await (await requests.begin(call)).send(ms);
  expect(received[1]).not.toBe(received[0]);
  expect(structuredClone(new Date(0)).constructor).toBe(Date);
  requests.close();
  expect(globals()).toEqual(plain);
});

/** The request is sent later than this after its action has built it. */
const toleranceMs = 200;

test.each<[string, (startMs: number, order: { at: number; isOpen: boolean }) => void, number?]>([
  ['the duration', (startMs) => assert(Date.now() - startMs < toleranceMs)],
  ["the service's time", (startMs, { at }) => assert(at >= startMs && at - startMs < toleranceMs)],
  ['a deadline that it has sent', (_, { isOpen }) => assert(isOpen), toleranceMs],
])('a late request does not fail an assertion about %s', async (_, check, lifeMs = 0) => {
  const { requests, script } = await open(async ({ http }) => {
    const startMs = Date.now();
    check(startMs, await http.post('/a', { until: startMs + lifeMs }));
  });
  const paused = await requests.begin(call);
  await sleep(toleranceMs + 10);
  script.push([200, { at: Date.now(), isOpen: false }]);
  const { outcome, assertion } = await paused.send(ms);
  expect([outcome, assertion]).toEqual(['accepted', undefined]);
  expect(requests.uncheckedAssertions().join()).toContain('one depends on timing');
});

test('an assertion counts after one about time, and so does a time that is never right', async () => {
  const { requests, script } = await open(async ({ http }) => {
    const startMs = Date.now();
    const { at, stock } = await http.post('/a');
    assert(startMs <= at && at <= Date.now(), 'wrong time');
    assert(stock >= 0, 'oversold');
  });
  const paused = await requests.begin(call);
  await sleep(3);
  script.push([200, { at: Date.now(), stock: -1 }], [200, { at: Date.now() - ms, stock: 1 }]);
  expect((await paused.send(ms)).assertion).toBe('oversold');
  expect((await paused.send(ms)).assertion).toBe('wrong time');
});

test('an assertion that follows a timer is listed as not tested', async () => {
  const { requests } = await open(async ({ http }) => {
    const order = await http.post('/a', {});
    await sleep(ms, undefined, { ref: false });
    assert.ok(order.id);
  });
  await (await requests.begin(call)).send(ms);
  expect(requests.uncheckedAssertions().join()).toContain('waits for a query or a timer');
});

test('an assertion about earlier calls is ignored', async () => {
  const seen = new Set();
  const { requests } = await open(async ({ http }) => {
    const { seat } = await http.post('/a', { seat: 1 });
    assert(!seen.has(seat));
    seen.add(seat);
  });
  const paused = await requests.begin(call);
  for (let n = 0; n < 2; n++) expect((await paused.send(ms)).assertion).toBeUndefined();
  expect(requests.uncheckedAssertions()).toEqual([
    'the assertions of act, because it keeps state between calls',
  ]);
});

test('a redirect is a separate request, and a polled read is one', async () => {
  const { requests, script } = await open(async ({ http }) => {
    await http.post('/form', {}, { follow: true });
    while (await http.get('/busy')) await sleep(1);
  });
  script.push([303], [303], [200], [200, true], [200, true], [200, false]);
  const paused = await requests.begin(call);
  expect(await paused.send(ms)).toMatchObject({ outcome: 'accepted', status: '303' });
  const lines = [];
  for (; paused.line !== undefined; await paused.advance(ms)) lines.push(paused.line);
  expect(lines).toEqual(['POST /form', 'GET /next', 'GET /busy']);
  expect(paused.performed().outcome).toBe('ok');
});

test('an action without http runs whole in send, and not in begin', async () => {
  const { requests, received, script } = await open(
    async ({ nodes }) => (await fetch(nodes.api.url)).ok || fail('no'),
  );
  const paused = await requests.begin(call);
  expect(received).toEqual([]);
  script.push([409]);
  expect(await paused.send(ms)).toEqual({ outcome: 'refused', status: 'no' });
  await paused.advance(ms);
  expect([paused.line, paused.performed().outcome]).toEqual([undefined, 'ok']);
});

test('a checkpoint restores cookies and keys without a new login, until logOut', async () => {
  let prepares = 0;
  const { requests, received } = await open(({ http }) => http.get('/a'), {
    login: ({ http, client }) => client > 0 && http.post('/login'),
    prepare: () => prepares++,
  });
  await requests.ready(call);
  const restore = requests.checkpoint();
  for (const logsOut of [false, true, false]) {
    await (await requests.begin({ ...call, key: 2 })).advance(ms);
    if (logsOut) requests.logOut();
    restore();
  }
  expect([received, prepares]).toEqual([['/login', '/a n=1', '/a n=1', '/login', '/a n=4'], 4]);
});

test('read has statuses and bodies, without headers', async () => {
  const { requests, script } = await open(({ http }) => http.send('GET', '/a'));
  script.push([200, [1]]);
  expect(await requests.read(call, ms)).toEqual([{ status: '200', body: [1] }]);
});

test('a bug in an action is a workload error', async () => {
  const { requests, notes } = await open(async ({ http }) => (await http.post('/a')).id);
  await expect((await requests.begin(call)).send(ms)).rejects.toThrow(/TypeError/);
  expect(notes).toEqual([{ message: expect.stringMatching(/^the action act threw TypeError/) }]);
});

test('a tentative call reports neither an assertion nor an error in the workload', async () => {
  const users = [{ name: 'ann' }];
  const { requests, script, notes } = await open(buy, {
    login: ({ client }) => users[client - 1]!.name,
  });
  const tentative = { ...call, isTentative: true } as const;
  await expect(requests.ready({ ...tentative, client: 2 })).rejects.toThrow('login failed');
  const paused = await requests.begin(tentative);
  script.push([200, { isWrong: true }], [200, null]);
  for (let n = 0; n < 2; n++) expect((await paused.send(ms)).assertion).toBeUndefined();
  expect(notes).toEqual([]);
});

test('inspect names what fails, and throws for what cannot be read', async () => {
  const { requests, script } = await open(buy, { once: { act: ({ http }) => http.get('/ids') } });
  const paused = await requests.begin(call);
  const done = [paused.performed(await paused.send(ms))];
  script.push([500], [200, [7]], [200, [7, 7]], [500], [500], [500], [500]);
  expect(await requests.inspect(done)).toEqual({});
  expect(await requests.inspect(done)).toEqual({ 'once.act': 'returns the id 7 more than once' });
  await expect(requests.inspect(done)).rejects.toThrow('once.act could not be read');
});

test('settled is false while it cannot be read, and must return a boolean', async () => {
  const { requests, script } = await open(buy, {
    explore: { settled: ({ http }) => http.get('/idle') },
  });
  script.push([500], [200, false], [200, true], [200, 0]);
  for (const expected of [false, false, true]) expect(await requests.isSettled!()).toBe(expected);
  await expect(requests.isSettled!()).rejects.toThrow('must return a boolean');
});

test.each([
  ['fresh', [1, 3, 4]],
  [3, [1, 3, 1]],
  [[2], [2, 2, 2]],
] as const)('the keys %j avoid a used one if they can', async (keys, expected) => {
  const { requests } = await open(buy, { keys });
  expect([0, 1, 2].map((n) => requests.key(n, [2]))).toEqual(expected);
});
