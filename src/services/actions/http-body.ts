/** Encodes the request bodies and parses the response bodies of the actions' `http` client. */
import { hash } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import { brotliDecompressSync, unzipSync } from 'node:zlib';
import { messageOf } from '../../core/errors.ts';
import { exactInteger } from '../../core/text/numbers.ts';
import { redactor } from '../../redaction/current.ts';

export const bodyBytesMax = 2 ** 27;

/**
 * Encodes the body as JSON, unless it is bytes, a form, or a string with a given `content-type`.
 * Adds the headers that describe the body.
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
  return ['application/json', typeof body === 'string' && hasType ? body : toJson(body)];
}

const toJson = (body: unknown): string =>
  JSON.stringify(body, (_, value: unknown) =>
    typeof value === 'bigint' ? (JSON as unknown as RawJson).rawJSON(String(value)) : value,
  );

interface RawJson {
  rawJSON(text: string): unknown;
}

/**
 * Encodes a multipart form. `Response` would use a random boundary, which a simulated run could not
 * repeat.
 */
export async function encodeForm(
  form: FormData,
  headers: Record<string, string | number>,
): Promise<Uint8Array> {
  const quoted = (name: string): string => `"${name.replaceAll(/["\r\n]/g, encodeURIComponent)}"`;
  const parts: Buffer[] = [];
  for (const [name, value] of form) {
    const isFile = typeof value !== 'string';
    if (!isFile) redactor().learnFromClient({ [name]: value });
    const file = isFile
      ? `; filename=${quoted(value.name)}\r\nContent-Type: ${value.type || 'application/octet-stream'}`
      : '';
    const head = `\r\nContent-Disposition: form-data; name=${quoted(name)}${file}\r\n\r\n`;
    const content = isFile ? await value.bytes() : Buffer.from(value);
    parts.push(Buffer.concat([Buffer.from(head), content, Buffer.from('\r\n')]));
  }
  const boundary = `dsp-${hash('sha1', Buffer.concat(parts))}`;
  headers['content-type'] = `multipart/form-data; boundary=${boundary}`;
  const delimiter = Buffer.from(`--${boundary}`);
  return Buffer.concat([...parts, Buffer.from('--\r\n')].flatMap((part) => [delimiter, part]));
}

export function decompressed(bytes: Buffer, encoding = ''): Buffer | Error {
  if (bytes.length === 0 || !/^(gzip|deflate|br)$/i.test(encoding)) return bytes;
  const decompress = /br/i.test(encoding) ? brotliDecompressSync : unzipSync;
  try {
    return decompress(bytes, { maxOutputLength: bodyBytesMax });
  } catch (thrown) {
    return new Error(`cannot decode ${encoding}: ${messageOf(thrown)}`);
  }
}

const keepIntegers = (_: string, value: unknown, { source = '' } = {}): unknown =>
  /^-?\d{16,}$/.test(source) ? exactInteger(source) : value;

/**
 * Returns undefined for an empty body, and a string for one that is not JSON. Many small servers do
 * not declare their JSON, so a body is also parsed if it has no type or starts like JSON.
 */
export function parseResponseBody(bytes: Buffer, headers: IncomingHttpHeaders): unknown {
  const text = new TextDecoder().decode(bytes);
  if (text === '') return undefined;
  const isJson = /json/i.test(headers['content-type'] ?? 'json') || /^\s*[[{]/.test(text);
  const reviver = /\d{16}/.test(text) ? keepIntegers : undefined;
  try {
    return isJson ? JSON.parse(text, reviver) : text;
  } catch {
    return text;
  }
}

/**
 * Registers the secrets in headers and bodies for redaction. A token from a login may reappear in a
 * path, a statement or a log, where no field name marks it as secret.
 */
export function learnSecrets(headers: object, content: unknown): void {
  for (const [name, values] of Object.entries(headers))
    if (redactor().names.secrecyOf(name) !== undefined)
      for (const value of [values].flat()) redactor().addSecret(String(value));
  redactor().learnFromClient(content);
}
