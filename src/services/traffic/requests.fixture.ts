/** Builds requests and responses from plain values. */
import type { TrafficRequest, TrafficResponse } from './messages.ts';

type Headers = Readonly<Record<string, string>>;

function contentOf(body: unknown, headers: Headers): Pick<TrafficRequest, 'headers' | 'body'> {
  const isForm = body instanceof URLSearchParams;
  const isText = isForm || typeof body === 'string';
  const type = isForm ? 'application/x-www-form-urlencoded' : 'application/json';
  return {
    headers: Object.entries({ ...(body !== undefined && { 'content-type': type }), ...headers }),
    body: Buffer.from(isText ? String(body) : (JSON.stringify(body) ?? '')),
  };
}

/** `line` is like `POST /orders`. */
export function httpRequest(line: string, body?: unknown, headers: Headers = {}): TrafficRequest {
  const [method, target] = line.split(' ') as [string, string];
  return { method, target, ...contentOf(body, headers) };
}

export const httpResponse = (
  status: number,
  body?: unknown,
  headers: Headers = {},
): TrafficResponse => ({
  status,
  ...contentOf(body, headers),
});

export const htmlPage = (html: string, headers: Headers = {}): TrafficResponse =>
  httpResponse(200, html, { 'content-type': 'text/html', ...headers });

export const bodyText = ({ body }: TrafficRequest): string => body.toString();
