/**
 * Unary gRPC calls without TLS, over a single connection that is never reopened. Errors mean the
 * same as those of `HttpConnection`. A channel of grpc-js would reconnect on its own, and queue
 * calls meanwhile, so that a call which was never sent would look like one that was.
 */
import type { ClientHttp2Session, IncomingHttpHeaders } from 'node:http2';
import type { Socket } from 'node:net';
import { unescape } from 'node:querystring';
import { SessionError } from '../../../src/core/model/error-registry.ts';
import type { Address } from '../../../src/core/seams/system.ts';
import { openSocket } from './open-socket.ts';

export type GrpcResponse =
  | { readonly isOk: true; readonly message: Buffer }
  | { readonly isOk: false; readonly description: string };

/** A message follows a byte for its compression and four for its length. */
const prefixBytes = 5;
const responseBytesMax = 2 ** 22;

export class GrpcConnection {
  /** Sent with all further calls. */
  metadata: Readonly<Record<string, string>> = {};
  readonly #socket: Socket;
  readonly #session: ClientHttp2Session;

  private constructor({ host, port }: Address, socket: Socket) {
    // Few runs need it, so it does not slow down the start of the others.
    const { connect } = process.getBuiltinModule('node:http2');
    this.#socket = socket;
    this.#session = connect(`http://${host.includes(':') ? `[${host}]` : host}:${port}`, {
      createConnection: () => socket,
      // With the default windows of 64 KB, a large response would take several round trips.
      settings: { initialWindowSize: responseBytesMax },
    });
    this.#session.on('error', () => {}); // An open call fails too.
    this.#session.setLocalWindowSize(responseBytesMax);
  }

  /** Resolves once connected; rejects with `not-connected`, also when `signal` aborts first. */
  static async open(address: Address, signal: AbortSignal): Promise<GrpcConnection> {
    return new GrpcConnection(address, await openSocket(address, signal));
  }

  /** False once the connection is known to be closed, or the server accepts no more calls on it. */
  get isOpen(): boolean {
    return !this.#session.closed && !this.#session.destroyed && this.#socket.writable;
  }

  /**
   * Calls a method, such as `/package.Service/Method`, and resolves whatever its status. If the
   * call is aborted or ends without a status, the connection is closed.
   */
  call(path: string, message: Uint8Array, signal: AbortSignal): Promise<GrpcResponse> {
    return new Promise((resolve, reject) => {
      if (signal.aborted || !this.isOpen) throw new SessionError('not-sent');
      const stream = this.#session.request({
        ':method': 'POST',
        ':path': path,
        'content-type': 'application/grpc',
        te: 'trailers',
        ...this.metadata,
      });
      const chunks: Buffer[] = [];
      let bytes = 0;
      // The status is in the trailers, or in the headers of a response without a message.
      let lastHeaders: IncomingHttpHeaders = {};
      let isSettled = false;
      const settle = (result: GrpcResponse | SessionError): void => {
        if (isSettled) return;
        isSettled = true;
        signal.removeEventListener('abort', onAbort);
        if (!(result instanceof SessionError)) return resolve(result);
        this.close();
        reject(result);
      };
      const onAbort = (): void => settle(new SessionError('aborted'));
      const onHeaders = (headers: IncomingHttpHeaders): void => void (lastHeaders = headers);
      signal.addEventListener('abort', onAbort);
      stream.on('response', onHeaders).on('trailers', onHeaders);
      stream.on('data', (chunk: Buffer) => {
        chunks.push(chunk);
        bytes += chunk.length;
        if (bytes > responseBytesMax)
          settle(new SessionError('bad-answer', 'the response is too long'));
      });
      stream.on('error', (error) => settle(new SessionError('connection-lost', error.message)));
      stream.on('close', () => settle(responseOf(lastHeaders, Buffer.concat(chunks))));
      stream.end(withPrefix(message));
    });
  }

  close(): void {
    this.#session.destroy();
    // The session would wait until its last bytes are sent, which a stalled link never allows.
    this.#socket.destroy();
  }
}

function withPrefix(message: Uint8Array): Buffer {
  const framed = Buffer.allocUnsafe(prefixBytes + message.length);
  framed[0] = 0;
  framed.writeUInt32BE(message.length, 1);
  framed.set(message, prefixBytes);
  return framed;
}

function responseOf(headers: IncomingHttpHeaders, body: Buffer): GrpcResponse | SessionError {
  const status = headers['grpc-status'];
  if (status === undefined) {
    const httpStatus = Number(headers[':status'] ?? 200);
    return httpStatus === 200
      ? new SessionError('connection-lost')
      : new SessionError('node-failed', `status ${httpStatus}`);
  }
  if (status !== '0') {
    const description = headers['grpc-message'] ?? `gRPC status ${String(status)}`;
    return { isOk: false, description: unescape(String(description)) };
  }
  const length = body.length - prefixBytes;
  if (length < 0 || body[0] !== 0 || body.readUInt32BE(1) !== length)
    return new SessionError('bad-answer', 'the response is not one uncompressed message');
  return { isOk: true, message: body.subarray(prefixBytes) };
}
