/**
 * gRPC calls without TLS, over a single connection that is never reopened. Errors mean the
 * same as those of `HttpConnection`. A channel of grpc-js would reconnect on its own, and queue
 * calls meanwhile, so that a call which was never sent would look like one that was.
 */
import { type ClientHttp2Session, type ClientHttp2Stream, connect } from 'node:http2';
import type { Socket } from 'node:net';
import { unescape } from 'node:querystring';
import { messageOf } from '../../../src/core/errors.ts';
import { SessionError } from '../../../src/core/model/error-registry.ts';
import type { Address } from '../../../src/core/seams/system.ts';
import { type Http2Response, readHttp2Response, responseBytesMax } from './http2-response.ts';
import { openSocket } from './open-socket.ts';

export type GrpcResponse =
  | { readonly isOk: true; readonly message: Buffer }
  | { readonly isOk: false; readonly description: string };

export interface GrpcStream {
  send(message: Uint8Array): void;
  readonly messages: AsyncIterable<Buffer>;
}

/** A message follows a byte for its compression and four for its length. */
const prefixBytes = 5;
/** So large that no response waits for it, which would take extra round trips on a slow link. */
const receiveWindowBytes = 2 * responseBytesMax;

export class GrpcConnection {
  readonly #socket: Socket;
  readonly #session: ClientHttp2Session;
  /** The `reject` functions of the calls without a response. */
  readonly #rejects = new Set<(error: unknown) => void>();
  #metadata: Readonly<Record<string, string>> = {};

  private constructor({ host, port }: Address, socket: Socket) {
    this.#socket = socket;
    this.#session = connect(`http://${host.includes(':') ? `[${host}]` : host}:${port}`, {
      createConnection: () => socket,
      settings: { enablePush: false, initialWindowSize: receiveWindowBytes },
    });
    this.#session.setLocalWindowSize(receiveWindowBytes);
    // Each open stream gets the error too.
    this.#session.on('error', () => {});
    this.#session.on('close', () => this.close());
  }

  /** Resolves once connected; rejects with `not-connected`, also when `signal` aborts first. */
  static async open(address: Address, signal: AbortSignal): Promise<GrpcConnection> {
    return new GrpcConnection(address, await openSocket(address, signal));
  }

  /** False once the connection is known to be closed, or the server accepts no more calls on it. */
  get isOpen(): boolean {
    return !this.#session.closed && !this.#session.destroyed && !this.#socket.destroyed;
  }

  /** Applies to all further calls. */
  setMetadata(metadata: Readonly<Record<string, string>>): void {
    this.#metadata = metadata;
  }

  /**
   * Calls a method, such as `/package.Service/Method`, and resolves whatever its status. Aborting
   * closes the connection.
   */
  async call(path: string, message: Uint8Array, signal: AbortSignal): Promise<GrpcResponse> {
    if (signal.aborted || !this.isOpen) throw new SessionError('not-sent');
    const stream = this.#openStream(path);
    const { promise, resolve, reject } = Promise.withResolvers<Http2Response>();
    const onAbort = (): void => this.#destroy(new SessionError('aborted'));
    this.#rejects.add(reject);
    signal.addEventListener('abort', onAbort);
    readHttp2Response(stream).then(resolve, (error: unknown) => this.#destroy(error));
    stream.end(withPrefix(message));
    try {
      return responseOf(await promise);
    } finally {
      this.#rejects.delete(reject);
      signal.removeEventListener('abort', onAbort);
    }
  }

  /** Opens a call in which both sides send messages, until it or the connection ends. */
  stream(path: string): GrpcStream {
    if (!this.isOpen) throw new SessionError('not-sent');
    const stream = this.#openStream(path);
    // Reading the messages reports it.
    stream.on('error', () => {});
    return {
      send: (message) => void stream.write(withPrefix(message)),
      messages: messagesIn(stream),
    };
  }

  close(): void {
    this.#destroy(new SessionError('connection-lost'));
  }

  #openStream(path: string): ClientHttp2Stream {
    try {
      return this.#session.request({
        ':method': 'POST',
        ':path': path,
        'content-type': 'application/grpc',
        te: 'trailers',
        ...this.#metadata,
      });
    } catch (error) {
      throw new SessionError('not-sent', messageOf(error));
    }
  }

  #destroy(error: unknown): void {
    for (const reject of this.#rejects) reject(error);
    // The session alone would wait to flush the socket, which a partition may never allow.
    this.#socket.destroy();
    this.#session.destroy();
  }
}

function withPrefix(message: Uint8Array): Buffer {
  const framed = Buffer.allocUnsafe(prefixBytes + message.length);
  framed[0] = 0;
  framed.writeUInt32BE(message.length, 1);
  framed.set(message, prefixBytes);
  return framed;
}

async function* messagesIn(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer, void> {
  let unread = Buffer.alloc(0);
  for await (const chunk of chunks) {
    unread = Buffer.concat([unread, chunk]);
    while (unread.length >= prefixBytes) {
      if (unread[0] !== 0) throw new SessionError('bad-answer', 'a message is compressed');
      const end = prefixBytes + unread.readUInt32BE(1);
      if (unread.length < end) break;
      yield unread.subarray(prefixBytes, end);
      unread = unread.subarray(end);
    }
  }
}

function responseOf({ lastHeaders, body }: Http2Response): GrpcResponse {
  const status = lastHeaders['grpc-status'];
  if (status === undefined) {
    const httpStatus = String(lastHeaders[':status'] ?? 200);
    if (httpStatus === '200') throw new SessionError('bad-answer', 'the response has no status');
    return { isOk: false, description: `status ${httpStatus}` };
  }
  if (status !== '0') {
    const description = lastHeaders['grpc-message'] ?? `gRPC status ${String(status)}`;
    return { isOk: false, description: unescape(String(description)) };
  }
  const length = body.length - prefixBytes;
  if (length < 0 || body[0] !== 0 || body.readUInt32BE(1) !== length)
    throw new SessionError('bad-answer', 'the response is not one uncompressed message');
  return { isOk: true, message: body.subarray(prefixBytes) };
}
