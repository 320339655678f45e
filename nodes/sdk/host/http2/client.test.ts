/** The server is Node's, which rejects any violation of the protocol. */
import { once } from 'node:events';
import { constants, createServer, type ServerHttp2Session, type ServerOptions } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { promisify } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openSocket } from '../open-socket.ts';
import { Http2Client } from './client.ts';
import { encodeHttp2Frame, Http2FrameReader } from './frames.ts';
import { encodeHeaderBlock, HeaderBlockDecoder } from './hpack.ts';

const never = new AbortController().signal;

/** The server returns the body, and the header `note` as a trailer, repeated `times`. */
async function connectToEcho(options: ServerOptions = {}) {
  const server = createServer(options).on('stream', (stream, { note, times }) => {
    stream.respond({}, { waitForTrailers: true });
    const trailers = { note: String(note).repeat(Number(times)) };
    stream.on('wantTrailers', () => stream.sendTrailers(trailers)).pipe(stream);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const accepted = once(server, 'session');
  const client = new Http2Client(await openSocket({ host: '127.0.0.1', port }, never));
  const [session] = (await accepted) as [ServerHttp2Session];
  onTestFinished(() => {
    client.close();
    server.close();
  });
  const target = { ':method': 'POST', ':scheme': 'http', ':authority': 'test', ':path': '/' };
  const echo = async (note: string, body = 'x', times = 1) => {
    const headers = encodeHeaderBlock({ ...target, note, times: String(times) });
    const response = await client.request(headers, Buffer.from(body), never);
    return { note: response.lastHeaders?.get('note'), body: response.body.toString() };
  };
  return { echo, session };
}

test('every printable character survives compression, while the table evicts entries', async () => {
  const { echo } = await connectToEcho();
  for (let code = 32; code < 127; code++) {
    const note = `a${String.fromCharCode(code)}${'e'.repeat(3 * code)}`;
    expect((await echo(note)).note).toBe(note);
    expect((await echo(`number ${code % 3}`)).note).toBe(`number ${code % 3}`);
  }
});

test('headers may span several frames', async () => {
  const { echo } = await connectToEcho();
  expect((await echo('X', 'x', 40_000)).note).toBe('X'.repeat(40_000));
});

test.each<[string, ServerOptions]>([
  ['default settings', {}],
  ['padding', { paddingStrategy: constants.PADDING_STRATEGY_MAX }],
  ['a small window and no table', { settings: { initialWindowSize: 9000, headerTableSize: 0 } }],
])('concurrent large requests get their own responses with %s', async (_, options) => {
  const { echo } = await connectToEcho(options);
  await echo('the settings arrive');
  const requests = ['a', 'b'].map((note) => ({ note, body: note.repeat(100_000) }));
  expect(await Promise.all(requests.map(({ note, body }) => echo(note, body)))).toEqual(requests);
});

test('a connection receives more than its first window', async () => {
  const { echo } = await connectToEcho();
  const body = 'x'.repeat(3_000_000);
  for (const note of ['a', 'b', 'c']) expect((await echo(note, body)).body).toHaveLength(3_000_000);
});

test('a ping is acknowledged after a delay', async () => {
  const { echo, session } = await connectToEcho();
  await echo('before');
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const roundTripMs = promisify<number>((callback) => void session.ping(callback))();
  await echo('after');
  expect(vi.getTimerCount()).toBe(1);
  vi.runAllTimers();
  expect(await roundTripMs).toBeTypeOf('number');
});

test('frames may arrive byte by byte', () => {
  const frames = ['abc', ''].map((text) => ({
    type: 1,
    flags: 5,
    streamId: 3,
    payload: Buffer.from(text),
  }));
  const reader = new Http2FrameReader();
  const bytes = frames.flatMap((frame) => Array.from(encodeHttp2Frame(frame)));
  expect(bytes.flatMap((byte) => reader.read(Buffer.of(byte)))).toEqual(frames);
});

test.each([
  ['be', 'no header has the index 62'],
  ['000561', 'a header is incomplete'],
])('the header block %s is rejected', (hex, error) => {
  expect(() => new HeaderBlockDecoder().decode(Buffer.from(hex, 'hex'))).toThrow(error);
});
