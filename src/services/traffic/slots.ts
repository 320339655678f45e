/**
 * Finds and replaces the values in a request: in its path, query, headers, cookies and body. Such a
 * position is a slot. A part of the request in which no value changes keeps its bytes.
 */
import { unescape } from 'node:querystring';
import { isJsonRecord, jsonOfBody, parsedBytesMax, scalarLike, scalarText } from './json-body.ts';
import { type HeaderPair, headerOf, type TrafficRequest } from './messages.ts';
import { mapTextIds, textOfBody } from './text-ids.ts';

export interface RequestSlot {
  /** Decoded. */
  readonly value: string;
  /** The field, header or cookie. For a segment of a path, the path before it. */
  readonly name: string;
  /** `text` is a long id inside another value, or in a body without fields. It has no name. */
  readonly part: 'path' | 'field' | 'header' | 'cookie' | 'text';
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
  if (replaced === value) return encoded;
  const escaped = encodeURIComponent(replaced.toWellFormed());
  if (slot.part !== 'path') return escaped;
  // To a router, `7:close` is not `7%3Aclose`.
  return escaped.replaceAll(/%(?:24|2C|3[ABD]|40)/g, (code) =>
    encoded.includes(unescape(code)) ? unescape(code) : code,
  );
}

const decodeFormText = (text: string): string => unescape(text.replaceAll('+', ' '));

const mapForm = (form: string, replace: ReplaceSlot): string =>
  form.replaceAll(/([^&=]+)(?:=([^&]+))?/g, (_, name: string, value: string | undefined) => {
    if (value === undefined) return mapIds(name, replace);
    const slot = { name: decodeFormText(name), part: 'field' } as const;
    return `${mapIds(name, replace)}=${mapEncoded(value, decodeFormText(value), slot, replace)}`;
  });

/** Replaces a whole value, or else the values inside it: of a list, a link, a query or any text. */
function mapText(slot: RequestSlot, replace: ReplaceSlot): string {
  const { value, name } = slot;
  const replaced = replace(slot);
  if (replaced !== value) return replaced;
  if (slot.part !== 'field') return mapInnerIds(value, replace);
  if (/^\d+(?:,\d+)+$/.test(value))
    return value.replaceAll(/\d+/g, (id) => replace({ ...slot, value: id }));
  if (/^(?:\/|https?:\/\/)\S+$/.test(value)) return mapUrl(value, replace);
  const isGraphQl = name === 'query' && value.includes('{');
  return isGraphQl ? mapGraphQlArguments(value, replace) : mapInnerIds(value, replace);
}

const mapIds = (text: string, replace: ReplaceSlot): string =>
  mapTextIds(text, (value) => replace({ value, name: '', part: 'text' }));

/** For a value that has been offered as a whole. */
const mapInnerIds = (whole: string, replace: ReplaceSlot): string =>
  mapIds(whole, (slot) => (slot.value === whole ? whole : replace(slot)));

const mapGraphQlArguments = (query: string, replace: ReplaceSlot): string =>
  query.replaceAll(
    /\b(\w+)(\s*:\s*\[?\s*)(?:"([^"\\]*)"|(\d+)\b)|"(?:[^"\\]|\\.)*"/g,
    (
      whole,
      name: string | undefined,
      colon: string,
      quoted: string | undefined,
      number: string,
    ) => {
      if (name === undefined) return mapIds(whole, replace);
      const value = mapText({ value: quoted ?? number, name, part: 'field' }, replace);
      return name + colon + (quoted === undefined ? value : JSON.stringify(value));
    },
  );

function mapHeader(header: HeaderPair, replace: ReplaceSlot): HeaderPair {
  const [name, value] = header;
  if (plainHeaders.test(name)) return header;
  if (name === 'cookie') return [name, mapCookies(value, replace)];
  const [, scheme = '', rest = ''] = /^([A-Za-z-]+ )?(.*)$/s.exec(value)!;
  if (/^basic $/i.test(scheme)) return [name, scheme + mapBasicLogin(rest, replace)];
  return [name, scheme + mapText({ value: rest, name, part: 'header' }, replace)];
}

const mapCookies = (cookies: string, replace: ReplaceSlot): string =>
  cookies.replaceAll(
    /(?<=^|[;\s])([^=;\s]+)=([^;]+)/g,
    (_, name: string, value: string) =>
      `${name}=${mapText({ value, name, part: 'cookie' }, replace)}`,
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
  if (isMultipartBody(request)) return mapMultipart(request, replace);
  let hasChanged = false;
  const noteChange: ReplaceSlot = (slot) => {
    const value = replace(slot);
    hasChanged ||= value !== slot.value;
    return value;
  };
  // `curl -d` declares a form, even for JSON or XML.
  const json = jsonOfBody(body);
  if (json !== undefined) {
    const mapped = mapJson(json, request.target.split('?')[0]!, noteChange);
    return hasChanged ? Buffer.from(JSON.stringify(mapped)) : body;
  }
  const isForm = isFormBody(request) && !/^\s*[<{]/.test(body.toString('latin1', 0, 256));
  if (!isForm || body.length > parsedBytesMax) return mapFile(body, replace);
  const mapped = mapForm(body.toString(), noteChange);
  return hasChanged ? Buffer.from(mapped) : body;
}

/** A field `id` is named after its parent, so that `{ owner: { id } }` reads like `owner_id`. */
function mapJson(value: unknown, name: string, replace: ReplaceSlot): unknown {
  if (Array.isArray(value)) return value.map((item) => mapJson(item, name, replace));
  if (isJsonRecord(value))
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [
        mapIds(key, replace),
        mapJson(item, key === 'id' ? `${name}_id` : key, replace),
      ]),
    );
  const text = scalarText(value);
  if (text === undefined || text === '') return value;
  const replaced = mapText({ value: text, name, part: 'field' }, replace);
  return replaced === text ? value : scalarLike(value, replaced);
}

function mapFile(bytes: Buffer, replace: ReplaceSlot): Buffer {
  const text = textOfBody(bytes);
  if (text === undefined) return bytes;
  const mapped = mapIds(text, replace);
  return mapped === text ? bytes : Buffer.from(mapped, 'latin1');
}

/** Latin-1 keeps the bytes of the files. */
function mapMultipart(request: TrafficRequest, replace: ReplaceSlot): Buffer {
  const original = request.body.toString('latin1');
  const firstBoundary = /^--.+/m.exec(original)?.[0];
  if (firstBoundary === undefined) return request.body;
  const delimiter = `\r\n${firstBoundary}`;
  const parts = original.split(delimiter).map((part) => mapPart(part, replace));
  const mapped = parts.join(delimiter);
  return mapped === original ? request.body : Buffer.from(mapped, 'latin1');
}

/** Clients order the headers of a part as they like, and .NET puts no quotes around its name. */
function mapPart(part: string, replace: ReplaceSlot): string {
  const head = /^.*?\r\n\r\n/s.exec(part)?.[0];
  if (head === undefined) return part;
  const content = Buffer.from(part.slice(head.length), 'latin1');
  const [, quoted, bare] = /;\s*name=(?:"([^"\r\n]*)"|([^;\s]+))/i.exec(head) ?? [];
  const name = quoted ?? bare;
  const isOneLine = /^[^\r\n]{1,4096}$/.test(part.slice(head.length));
  const isField = name !== undefined && isOneLine && !/;\s*filename\*?=/i.test(head);
  const mapped = isField ? mapField(name, content, replace) : mapFile(content, replace);
  if (mapped === content) return part;
  const newHead = head.replace(/(?<=^content-length: *)\d+/im, String(mapped.length));
  return newHead + mapped.toString('latin1');
}

function mapField(name: string, bytes: Buffer, replace: ReplaceSlot): Buffer {
  const value = bytes.toString();
  const replaced = mapText({ value, name, part: 'field' }, replace);
  return replaced === value ? bytes : Buffer.from(replaced);
}
