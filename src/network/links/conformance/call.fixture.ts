/** Sends one HTTP request, and returns all parts of the response that a test may check. */
import { request } from 'node:http';
import { text } from 'node:stream/consumers';

export interface ApiResponse {
  readonly status: number;
  /**
   * Without `date` and the request's id, which differ each time; `identified` is whether there is
   * an id.
   */
  readonly headers: Readonly<Record<string, string>>;
  readonly identified: boolean;
  readonly body: string;
}

export interface Call {
  readonly method: string;
  readonly path: string;
  readonly body?: string;
  readonly userAgent?: string;
}

/** Sends the request unchanged, on a separate connection. */
export function call(
  apiUrl: string,
  { method, path, body, userAgent }: Call,
): Promise<ApiResponse> {
  return new Promise((resolve, reject) => {
    const outgoing = request(new URL(apiUrl), {
      path,
      method,
      agent: false,
      headers: {
        'Content-Length': Buffer.byteLength(body ?? ''),
        ...(userAgent === undefined ? {} : { 'User-Agent': userAgent }),
      },
    });
    outgoing.on('error', reject);
    outgoing.on('response', (response) => {
      const { date, 'x-toxiproxy-request-id': id, ...headers } = response.headers;
      if (date === undefined && response.statusCode !== 400) reject(new Error('no Date'));
      const status = response.statusCode ?? 0;
      const identified = typeof id === 'string' && /^[\da-v]{20}$/.test(id);
      const plain = headers as Record<string, string>;
      text(response).then((body) => resolve({ status, headers: plain, identified, body }), reject);
    });
    outgoing.end(body);
  });
}
