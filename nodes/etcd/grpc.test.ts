import { once } from 'node:events';
import { constants, createServer, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo, Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { classify } from '../../src/core/model/error-registry.ts';
import { detectApi } from './channel.ts';
import { fakeGateway } from './gateway.fixture.ts';
import type { EtcdLogin } from './gateway.ts';
import { openSession } from './session.ts';

type Reply = (stream: ServerHttp2Stream, socket: Socket) => void;

const never = new AbortController().signal;
/** Messages are in hexadecimal. This is a header with the revision 3. */
const header = '0a021803';

const framed = (hex: string): Buffer =>
  Buffer.concat([Buffer.of(0, 0, 0, 0, hex.length / 2), Buffer.from(hex, 'hex')]);

const responds =
  (hex: string, status = 0): Reply =>
  (stream) => {
    stream.respond({}, { waitForTrailers: true });
    stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': status }));
    stream.end(framed(hex));
  };

const refuses =
  (status: number, message: string): Reply =>
  (stream) =>
    stream.respond({ 'grpc-status': status, 'grpc-message': message }, { endStream: true });

/** `greeting` is the reply to a session's first request, which `requests` leaves out. */
async function fakeEtcd(reply: Reply, greeting = responds(header)) {
  const requests: { path: unknown; token: unknown; hex: string }[] = [];
  const sockets: Socket[] = [];
  const server = createServer().on('connection', (socket: Socket) => sockets.push(socket));
  server.on('stream', (stream: ServerHttp2Stream, { ':path': path, token }) => {
    stream.on('error', () => {});
    void buffer(stream.iterator({ destroyOnReturn: false })).then((body) => {
      if (path === '/etcdserverpb.Cluster/MemberList') return greeting(stream, sockets.at(-1)!);
      requests.push({ path, token, hex: body.toString('hex', 5) });
      return reply(stream, sockets.at(-1)!);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  const address = { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  const open = (login?: EtcdLogin, serializableReads = false) =>
    openSession(address, { api: 'grpc', serializableReads }, login);
  return { address, requests, sockets, open };
}

test('requests have the field numbers of etcd, and share one connection', async () => {
  const etcd = await fakeEtcd(responds(header));
  const session = await etcd.open();
  expect(await session.get('k', never)).toBe(null);
  expect(await session['write-key']('k', 1, never)).toBe(3);
  await expect(session['write-key']('k', null, never)).rejects.toThrow('no such key');
  expect(await session['compare-and-set']('k', null, 1, never)).toBe(false);
  await session['compare-and-set']('k', 1, null, never);
  expect(etcd.sockets).toHaveLength(1);
  await (await etcd.open(undefined, true)).get('k', never);
  expect(etcd.requests.map(({ path, hex }) => [path, hex])).toEqual([
    ['/etcdserverpb.KV/Range', '0a016b'],
    ['/etcdserverpb.KV/Put', '0a016b120131'],
    ['/etcdserverpb.KV/DeleteRange', '0a016b'],
    ['/etcdserverpb.KV/Txn', '0a0710011a016b2800120812060a016b120131'],
    ['/etcdserverpb.KV/Txn', '0a0810031a016b3a013112051a030a016b'],
    ['/etcdserverpb.KV/Range', '0a016b3801'],
  ]);
});

test('a read returns the value and the revision', async () => {
  const session = await (await fakeEtcd(responds(`${header}12060a016b2a0137`))).open();
  expect(await session['read-key']('k', never)).toEqual({ value: 7, revision: 3 });
});

test('a node that demands a login gets the token with each request', async () => {
  const demand = refuses(3, 'etcdserver: user name is empty');
  const etcd = await fakeEtcd(responds(`${header}120174`), demand);
  const session = await etcd.open({ name: 'root', password: 'secret' });
  await session.put('k', 1, never);
  expect(etcd.requests.map(({ token }) => token)).toEqual([undefined, 't']);
});

test('a write that was refused before it was proposed fails', async () => {
  const session = await (await fakeEtcd(refuses(8, 'etcdserver: too%20many requests'))).open();
  const outcome = await session.put('k', 1, never).catch(classify);
  expect(outcome).toEqual({ type: 'fail', error: 'too-many-waiting' });
  expect(session.isOpen?.()).toBe(true);
});

test.each<[string, Reply, string]>([
  ['timed out', refuses(14, 'etcdserver: request timed out'), 'timeout'],
  ['found no space', refuses(8, 'etcdserver: mvcc: database space exceeded'), 'node-failed'],
  ['got an error after its message', responds(header, 13), 'node-failed'],
  ['got no header', responds(''), 'bad-answer'],
  ['got a damaged message', responds('0a09'), 'bad-answer'],
  ['got no message', refuses(0, ''), 'bad-answer'],
  ['got no status', (stream) => stream.end(framed(header)), 'bad-answer'],
  ['got too much', (stream) => stream.end(Buffer.alloc(2 ** 22 + 1)), 'bad-answer'],
  [
    'met a proxy',
    (stream) => stream.respond({ ':status': 502 }, { endStream: true }),
    'node-failed',
  ],
  [
    'lost its stream',
    (stream) => stream.close(constants.NGHTTP2_REFUSED_STREAM),
    'connection-lost',
  ],
  ['had its stream closed without an error', (stream) => stream.close(), 'connection-lost'],
  [
    'lost its connection after the message',
    (stream, socket) => stream.write(framed(header), () => setImmediate(() => socket.destroy())),
    'connection-lost',
  ],
  [
    'lost its session',
    (stream) => stream.session!.goaway(constants.NGHTTP2_INTERNAL_ERROR),
    'connection-lost',
  ],
  ['lost its connection', (_, socket) => socket.destroy(), 'connection-lost'],
  ['lost it by a reset', (_, socket) => socket.resetAndDestroy(), 'connection-lost'],
])('a write that %s may have happened, and is not sent again', async (_, reply, error) => {
  const etcd = await fakeEtcd(reply);
  const session = await etcd.open();
  const outcome = await session['compare-and-set']('k', 1, 2, never).catch(classify);
  expect(outcome).toEqual({ type: 'info', error });
  expect([etcd.requests.length, etcd.sockets.length]).toEqual([1, 1]);
});

test('a client that gives up closes its connection, unless it has sent nothing', async () => {
  const stop = new AbortController();
  const etcd = await fakeEtcd(() => stop.abort());
  const session = await etcd.open();
  await expect(session.put('k', 1, AbortSignal.abort())).rejects.toMatchObject({
    code: 'not-sent',
  });
  await expect(session.put('k', 2, stop.signal)).rejects.toMatchObject({ code: 'aborted' });
  expect(session.isOpen?.()).toBe(false);
  expect(etcd.requests).toHaveLength(1);
});

test('a connection that was lost while idle is not reopened, and a write on it fails', async () => {
  const etcd = await fakeEtcd(responds(header));
  const session = await etcd.open();
  etcd.sockets[0]!.destroy();
  await expect.poll(() => session.isOpen?.(), { timeout: 10_000 }).toBe(false);
  const outcome = await session.put('k', 1, never).catch(classify);
  expect(outcome).toEqual({ type: 'fail', error: 'not-sent' });
  expect(etcd.sockets).toHaveLength(1);
});

test('a node that shuts down completes the open request, and gets no other', async () => {
  const etcd = await fakeEtcd((stream, socket) => {
    stream.session!.goaway();
    responds(header)(stream, socket);
  });
  const session = await etcd.open();
  await session.put('k', 1, never);
  await expect(session.put('k', 2, never)).rejects.toMatchObject({ code: 'not-sent' });
  expect([etcd.requests.length, etcd.sockets.length]).toEqual([1, 1]);
});

test.each<[string, Reply]>([
  ['a link', (_, socket) => socket.destroy()],
  ['a proxy', refuses(14, 'no healthy upstream')],
])('no session is opened at %s without a node behind it', async (_, greeting) => {
  const etcd = await fakeEtcd(responds(header), greeting);
  await expect(etcd.open()).rejects.toMatchObject({ code: 'not-connected' });
});

test('the gateway is chosen only where gRPC does not work', async () => {
  await using gateway = await fakeGateway([{ json: {} }]);
  expect(await detectApi(gateway.address)).toBe('gateway');
  expect(await detectApi((await fakeEtcd(responds(header))).address)).toBe('grpc');
});
