/**
 * Responses of the embedded Toxiproxy's HTTP API: status, headers and body, as the real server's Go
 * `net/http` would send them.
 */
import type { ServerResponse } from 'node:http';
import type { ApiError } from '../errors.ts';
import { encodeJson } from '../go/encode.ts';

export interface ApiReply {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

export const jsonReply = (
  status: number,
  json: string,
  contentType = 'application/json',
): ApiReply => ({ status, headers: { 'Content-Type': contentType }, body: json });

export const emptyReply = (status: number, headers: Record<string, string> = {}): ApiReply => ({
  status,
  headers,
  body: '',
});

/** Plain text with a newline, like Go's `http.Error`. */
export const textReply = (status: number, text: string): ApiReply => ({
  status,
  headers: {
    'Content-Type': 'text/plain; charset=utf-8',
    'X-Content-Type-Options': 'nosniff',
  },
  body: `${text}\n`,
});

/** A refusal: JSON with the content type of text, as in the real server. */
export const apiErrorReply = ({ message, status }: ApiError): ApiReply =>
  textReply(status, encodeJson({ error: message, status }));

/**
 * Go's response to a malformed escape in a request's path, after which it closes the connection.
 */
export const malformedReply = [
  'HTTP/1.1 400 Bad Request',
  'Content-Type: text/plain; charset=utf-8',
  'Connection: close',
  '',
  '400 Bad Request',
].join('\r\n');

/** Go sends a body up to this size with a `Content-Length`, and a larger one in chunks. */
const knownLengthBytesMax = 2048;

export function sendReply(response: ServerResponse, { status, headers, body }: ApiReply): void {
  response.statusCode = status;
  for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
  // Go sends no `Connection` header if the connection stays open.
  if (response.shouldKeepAlive) response.removeHeader('Connection');
  if (Buffer.byteLength(body) <= knownLengthBytesMax) {
    response.end(body);
  } else {
    // A separate `write` makes Node use chunked encoding.
    response.write(body);
    response.end();
  }
}
