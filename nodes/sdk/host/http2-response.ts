/**
 * Reads the whole response of an HTTP/2 stream. The request may have been sent by then, so every
 * error leaves its outcome unknown.
 */
import type { ClientHttp2Stream, IncomingHttpHeaders } from 'node:http2';
import { SessionError } from '../../../src/core/model/error-registry.ts';

export interface Http2Response {
  /** The trailers, or the headers of a response that has none. */
  readonly lastHeaders: IncomingHttpHeaders;
  readonly body: Buffer;
}

export const responseBytesMax = 2 ** 22;

/** Rejects with a SessionError. The caller must then close the connection. */
export function readHttp2Response(stream: ClientHttp2Stream): Promise<Http2Response> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let bytes = 0;
    let lastHeaders: IncomingHttpHeaders | undefined;
    const onHeaders = (headers: IncomingHttpHeaders): void => {
      lastHeaders = headers;
    };
    const onLoss = (): void => reject(new SessionError('connection-lost'));
    stream.on('response', onHeaders);
    stream.on('trailers', onHeaders);
    stream.on('data', (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes <= responseBytesMax) chunks.push(chunk);
      else reject(new SessionError('bad-answer', 'bad HTTP/2 response: the body is too long'));
    });
    stream.on('end', () => {
      // Node also emits this for a stream that was reset, or whose connection was lost.
      if (lastHeaders === undefined || stream.rstCode) return;
      stream.off('close', onLoss);
      resolve({ lastHeaders, body: Buffer.concat(chunks) });
    });
    stream.on('error', ({ code, message }: NodeJS.ErrnoException) => {
      const isMalformed = code === 'ERR_HTTP2_ERROR';
      reject(new SessionError(isMalformed ? 'bad-answer' : 'connection-lost', message));
    });
    stream.on('close', onLoss);
  });
}
