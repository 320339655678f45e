/** The error responses that dsp injects into HTTP calls. */
import { errorMarker } from '../common/error-marker.ts';
import type { ServerErrorCode, ErrorReply, ProtocolErrors } from '../protocol.ts';

const reasonPhrases: Readonly<Record<ServerErrorCode, string>> = {
  '429': 'Too Many Requests',
  '500': 'Internal Server Error',
  '503': 'Service Unavailable',
};

/**
 * Any call can fail in two ways: with a 503 without reaching the server, or with a 500 that
 * replaces the response after the server has done the work (`500 after`).
 */
export const httpErrors: ProtocolErrors = { encode, outagesOf: () => ['503', '500 after'] };

function encode(code: ServerErrorCode, request: string): ErrorReply {
  const message = reasonPhrases[code];
  const text = `${code} ${message}`;
  const body = JSON.stringify({ message, error: { message: errorMarker } });
  const lines = [
    `HTTP/1.1 ${text}`,
    'Content-Type: application/json',
    `Content-Length: ${body.length}`,
    // Make the client close the connection. After a forged response the two ends no longer agree on
    // its state, or on how long it was idle.
    'Connection: close',
    ...(code === '429' ? ['Retry-After: 1'] : []),
    '',
    request.startsWith('HEAD ') ? '' : body,
  ];
  return { text, bytes: Buffer.from(lines.join('\r\n')) };
}
