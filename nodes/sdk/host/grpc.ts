/** Makes one unary gRPC call without TLS, on a connection that is then closed. */
import { buffer } from 'node:stream/consumers';
import type { Address } from '../../../src/core/seams/system.ts';

interface GrpcRequest {
  /** Such as `/package.Service/Method`. */
  readonly path: string;
  readonly metadata: Readonly<Record<string, string>>;
  readonly message: Buffer;
}

/** A message follows a byte for its compression and four for its length. */
const prefixBytes = 5;

/** Resolves with the response's message, or with undefined if there is none, as for an error. */
export async function callGrpc(
  { host, port }: Address,
  { path, metadata, message }: GrpcRequest,
  signal: AbortSignal,
): Promise<Buffer | undefined> {
  // Few runs need it, so it does not slow down the start of the others.
  const { connect } = await import('node:http2');
  const session = connect(`http://${host.includes(':') ? `[${host}]` : host}:${port}`);
  session.on('error', () => {}); // The stream fails too.
  try {
    const headers = { 'content-type': 'application/grpc', te: 'trailers', ...metadata };
    const stream = session.request({ ':method': 'POST', ':path': path, ...headers }, { signal });
    const prefix = Buffer.alloc(prefixBytes);
    prefix.writeUInt32BE(message.length, 1);
    stream.end(Buffer.concat([prefix, message]));
    const body = await buffer(stream);
    const length = body.length - prefixBytes;
    return length >= 0 && body.readUInt32BE(1) === length ? body.subarray(prefixBytes) : undefined;
  } finally {
    session.destroy();
  }
}
