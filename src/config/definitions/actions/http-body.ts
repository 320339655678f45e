/** The bodies of the requests and responses of `http`. */
import type { IncomingHttpHeaders } from 'node:http';

/**
 * JSON, except for bytes, a form, and a string whose `content-type` is given. Adds the headers
 * that describe the body.
 */
export function encodeBody(
  body: unknown,
  headers: Record<string, string | number>,
): Uint8Array | undefined {
  if (body === undefined) return undefined;
  const [type, content] = contentOf(body, 'content-type' in headers);
  const bytes = typeof content === 'string' ? Buffer.from(content) : content;
  headers['content-type'] ??= type;
  headers['content-length'] = bytes.length;
  return bytes;
}

function contentOf(body: unknown, hasType: boolean): [type: string, content: string | Uint8Array] {
  if (body instanceof Uint8Array) return ['application/octet-stream', body];
  if (body instanceof URLSearchParams) return ['application/x-www-form-urlencoded', String(body)];
  return ['application/json', typeof body === 'string' && hasType ? body : JSON.stringify(body)];
}

/**
 * Undefined for an empty body, and the text for one that is not JSON. Many small servers send JSON
 * without saying so, so only a declared type other than JSON prevents parsing.
 */
export function parseBody(bytes: Buffer, headers: IncomingHttpHeaders): unknown {
  const text = new TextDecoder().decode(bytes);
  if (text === '') return undefined;
  const isJson = /json/i.test(headers['content-type'] ?? 'json') || /^\s*[[{]/.test(text);
  try {
    return isJson ? JSON.parse(text) : text;
  } catch {
    return text;
  }
}
