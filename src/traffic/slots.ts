/**
 * Finds and replaces the values in a request: in its path, query, headers, cookies and body. Such a
 * position is a slot. A part of the request in which no value changes keeps its bytes.
 */
import { unescape } from 'node:querystring';
import { isJsonRecord, jsonOfBody, parsedBytesMax, scalarLike, scalarText } from './json-body.ts';
import { type HeaderPair, headerOf, type TrafficRequest } from './messages.ts';

export interface RequestSlot {
  /** Decoded. */
  readonly value: string;
  /** The field, header or cookie. For a segment of a path, the path before it. */
  readonly name: string;
  readonly part: 'path' | 'field' | 'header' | 'cookie';
}

export type ReplaceSlot = (slot: RequestSlot) => string;

/** These describe the client or the body, and hold no value of the application. */
const plainHeaders = /^(?:host|origin|user-agent|accept.*|content-.*|sec-.*|priority|referer)$/;

export function mapSlots(request: TrafficRequest, replace: ReplaceSlot): TrafficRequest {
  return {
    method: request.method,
    target: mapUrl(request.target, replace),
    headers: request.headers.map((header) => mapHeader(header, replace)),
    body: mapBody(request, replace),
  };
}

export function slotsOf(request: TrafficRequest): RequestSlot[] {
  const slots: RequestSlot[] = [];
  mapSlots(request, (slot) => {
    slots.push(slot);
    return slot.value;
  });
  return slots;
}

export const isFormBody = (request: TrafficRequest): boolean =>
  /urlencoded/i.test(headerOf(request, 'content-type') ?? '');

export const isMultipartBody = (request: TrafficRequest): boolean =>
  /^multipart\/form-data/i.test(headerOf(request, 'content-type') ?? '');

/** `12.json` is the id 12 and a format. */
export const formatSuffix = /\.(?:json|xml|js|html|csv|atom)$/;

function mapUrl(url: string, replace: ReplaceSlot): string {
  const [, origin, path, query] = /^((?:https?:\/\/[^/?]*)?)([^?]*)(?:\?(.*))?$/s.exec(url)!;
  const segments = path!.split('/').map((segment, index, all) => {
    const stem = segment.replace(formatSuffix, '');
    if (stem === '') return segment;
    const slot = { name: all.slice(0, index).join('/'), part: 'path' } as const;
    return mapEncoded(stem, unescape(stem), slot, replace) + segment.slice(stem.length);
  });
  return origin + segments.join('/') + (query === undefined ? '' : `?${mapForm(query, replace)}`);
}

function mapEncoded(
  encoded: string,
  value: string,
  slot: Omit<RequestSlot, 'value'>,
  replace: ReplaceSlot,
): string {
  const replaced = mapText({ ...slot, value }, replace);
  return replaced === value ? encoded : encodeURIComponent(replaced.toWellFormed());
}

const decodeFormText = (text: string): string => unescape(text.replaceAll('+', ' '));

const mapForm = (form: string, replace: ReplaceSlot): string =>
  form.replaceAll(/(?<=^|&)([^&=]+)=([^&]+)/g, (_, name: string, value: string) => {
    const slot = { name: decodeFormText(name), part: 'field' } as const;
    return `${name}=${mapEncoded(value, decodeFormText(value), slot, replace)}`;
  });

/** Replaces a whole value, or else the values inside a list of ids, a link or a GraphQL query. */
function mapText(slot: RequestSlot, replace: ReplaceSlot): string {
  const { value, name } = slot;
  const replaced = replace(slot);
  if (replaced !== value || slot.part !== 'field') return replaced;
  if (/^\d+(?:,\d+)+$/.test(value))
    return value.replaceAll(/\d+/g, (id) => replace({ ...slot, value: id }));
  if (/^(?:\/|https?:\/\/)\S+$/.test(value)) return mapUrl(value, replace);
  return name === 'query' && value.includes('{') ? mapGraphQlArguments(value, replace) : value;
}

const mapGraphQlArguments = (query: string, replace: ReplaceSlot): string =>
  query.replaceAll(
    /\b(\w+)(\s*:\s*\[?\s*)(?:"([^"\\]*)"|(\d+)\b)/g,
    (_, name: string, colon: string, quoted: string | undefined, number: string) => {
      const value = replace({ value: quoted ?? number, name, part: 'field' });
      return name + colon + (quoted === undefined ? value : JSON.stringify(value));
    },
  );

function mapHeader(header: HeaderPair, replace: ReplaceSlot): HeaderPair {
  const [name, value] = header;
  if (plainHeaders.test(name)) return header;
  if (name === 'cookie') return [name, mapCookies(value, replace)];
  const [, scheme = '', rest = ''] = /^([A-Za-z-]+ )?(.*)$/s.exec(value)!;
  if (/^basic $/i.test(scheme)) return [name, scheme + mapBasicLogin(rest, replace)];
  return [name, scheme + replace({ value: rest, name, part: 'header' })];
}

const mapCookies = (cookies: string, replace: ReplaceSlot): string =>
  cookies.replaceAll(
    /(?<=^|[;\s])([^=;\s]+)=([^;]+)/g,
    (_, name: string, value: string) => `${name}=${replace({ value, name, part: 'cookie' })}`,
  );

export const basicUserSlot = 'basic-auth';

function mapBasicLogin(encoded: string, replace: ReplaceSlot): string {
  const login = Buffer.from(encoded, 'base64').toString();
  const [, user, password] = /^([^:]*):(.*)$/s.exec(login) ?? [];
  if (user === undefined) return replace({ value: encoded, name: 'authorization', part: 'header' });
  // Some services take an API key as the user, with a password that means nothing.
  const replaced = [
    replace({ value: user, name: basicUserSlot, part: 'header' }),
    replace({ value: password!, name: 'password', part: 'header' }),
  ].join(':');
  return replaced === login ? encoded : Buffer.from(replaced).toString('base64');
}

function mapBody(request: TrafficRequest, replace: ReplaceSlot): Buffer {
  const { body } = request;
  if (body.length === 0) return body;
  if (isMultipartBody(request)) return mapMultipart(body, replace);
  let hasChanged = false;
  const noteChange: ReplaceSlot = (slot) => {
    const value = replace(slot);
    hasChanged ||= value !== slot.value;
    return value;
  };
  // `curl -d` declares a form, even for JSON.
  const json = jsonOfBody(body);
  if (json !== undefined) {
    const mapped = mapJson(json, request.target.split('?')[0]!, noteChange);
    return hasChanged ? Buffer.from(JSON.stringify(mapped)) : body;
  }
  if (!isFormBody(request) || body.length > parsedBytesMax) return body;
  const mapped = mapForm(body.toString(), noteChange);
  return hasChanged ? Buffer.from(mapped) : body;
}

/** A field `id` is named after its parent, so that `{ owner: { id } }` reads like `owner_id`. */
function mapJson(value: unknown, name: string, replace: ReplaceSlot): unknown {
  if (Array.isArray(value)) return value.map((item) => mapJson(item, name, replace));
  if (isJsonRecord(value))
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [
        key,
        mapJson(item, key === 'id' ? `${name}_id` : key, replace),
      ]),
    );
  const text = scalarText(value);
  if (text === undefined || text === '') return value;
  const replaced = mapText({ value: text, name, part: 'field' }, replace);
  return replaced === text ? value : scalarLike(value, replaced);
}

/** Only fields of one line count. Latin-1 keeps the bytes of the files between them. */
function mapMultipart(body: Buffer, replace: ReplaceSlot): Buffer {
  const original = body.toString('latin1');
  const mapped = original.replaceAll(
    /(form-data; name="([^"\r\n]*)"\r\n(?:Content-Type: [^\r\n]*\r\n)?\r\n)([^\r\n]{1,4096})(?=\r\n--)/gi,
    (whole, head: string, name: string, bytes: string) => {
      const value = Buffer.from(bytes, 'latin1').toString();
      const replaced = mapText({ value, name, part: 'field' }, replace);
      return replaced === value ? whole : head + Buffer.from(replaced).toString('latin1');
    },
  );
  return mapped === original ? body : Buffer.from(mapped, 'latin1');
}
