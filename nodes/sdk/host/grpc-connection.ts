/**
 * Unary gRPC calls without TLS, over a single connection that is never reopened. Errors mean the
 * same as those of `HttpConnection`. A channel of grpc-js would reconnect on its own, and queue
 * calls meanwhile, so that a call which was never sent would look like one that was.
 */
import type { Socket } from 'node:net';
import { unescape } from 'node:querystring';
import { SessionError } from '../../../src/core/model/error-registry.ts';
import type { Address } from '../../../src/core/seams/system.ts';
import { Http2Client, type Http2Response } from './http2/client.ts';
import { encodeHeaderBlock } from './http2/hpack.ts';
import { openSocket } from './open-socket.ts';

export type GrpcResponse =
  | { readonly isOk: true; readonly message: Buffer }
  | { readonly isOk: false; readonly description: string };

/** A message follows a byte for its compression and four for its length. */
const prefixBytes = 5;

export class GrpcConnection {
  readonly #client: Http2Client;
  readonly #authority: string;
  readonly #headersByPath = new Map<string, Buffer>();
  #metadata: Readonly<Record<string, string>> = {};

  private constructor({ host, port }: Address, socket: Socket) {
    this.#client = new Http2Client(socket);
    this.#authority = `${host.includes(':') ? `[${host}]` : host}:${port}`;
  }

  /** Resolves once connected; rejects with `not-connected`, also when `signal` aborts first. */
  static async open(address: Address, signal: AbortSignal): Promise<GrpcConnection> {
    return new GrpcConnection(address, await openSocket(address, signal));
  }

  /** False once the connection is known to be closed, or the server accepts no more calls on it. */
  get isOpen(): boolean {
    return this.#client.isOpen;
  }

  /** Applies to all further calls. */
  setMetadata(metadata: Readonly<Record<string, string>>): void {
    this.#metadata = metadata;
    this.#headersByPath.clear();
  }

  /**
   * Calls a method, such as `/package.Service/Method`, and resolves whatever its status. Aborting
   * closes the connection.
   */
  call(path: string, message: Uint8Array, signal: AbortSignal): Promise<GrpcResponse> {
    const headers = this.#headersByPath.get(path) ?? this.#addHeaders(path);
    return this.#client.request(headers, withPrefix(message), signal).then(responseOf);
  }

  close(): void {
    this.#client.close();
  }

  #addHeaders(path: string): Buffer {
    const headers = encodeHeaderBlock({
      ':method': 'POST',
      ':scheme': 'http',
      ':authority': this.#authority,
      ':path': path,
      'content-type': 'application/grpc',
      te: 'trailers',
      ...this.#metadata,
    });
    this.#headersByPath.set(path, headers);
    return headers;
  }
}

function withPrefix(message: Uint8Array): Buffer {
  const framed = Buffer.allocUnsafe(prefixBytes + message.length);
  framed[0] = 0;
  framed.writeUInt32BE(message.length, 1);
  framed.set(message, prefixBytes);
  return framed;
}

function responseOf({ lastHeaders, body }: Http2Response): GrpcResponse {
  const status = lastHeaders?.get('grpc-status');
  if (status === undefined) {
    const httpStatus = lastHeaders?.get(':status') ?? '200';
    if (httpStatus === '200') throw new SessionError('bad-answer', 'the response has no status');
    return { isOk: false, description: `status ${httpStatus}` };
  }
  if (status !== '0') {
    const description = lastHeaders?.get('grpc-message') ?? `gRPC status ${status}`;
    return { isOk: false, description: unescape(description) };
  }
  const length = body.length - prefixBytes;
  if (length < 0 || body[0] !== 0 || body.readUInt32BE(1) !== length)
    throw new SessionError('bad-answer', 'the response is not one uncompressed message');
  return { isOk: true, message: body.subarray(prefixBytes) };
}
