/**
 * Lists the values of a response that a later request may contain: ids, tokens and cookies. Each
 * has a position, by which it is found again in the response to the same request on another day.
 */
import { unescape } from 'node:querystring';
import type { ResponseValue } from '../../core/model/traffic.ts';
import { forEachScalar, isJsonRecord, jsonOfBody, parsedBytesMax } from './json-body.ts';
import { headerOf, type TrafficResponse } from './messages.ts';
import { isCredentialName, isIdName, singularNounOf } from './nouns.ts';
import { formatSuffix } from './slots.ts';
import { mapTextIds, textOfBody } from './text-ids.ts';

/** A shorter value may equal another by chance. It is followed only if it is a number. */
export const uniqueLengthMin = 8;
const valueLengthMax = 8192;
/** The values after these are those of a long list, which has shown them before. */
const valuesMax = 5000;

export const isNumericId = (value: string): boolean => /^\d+$/.test(value);

/** Whether a server may have made the value up. A word or a sentence is the same on each day. */
const mayBeGenerated = (value: string): boolean =>
  value.length >= uniqueLengthMin &&
  value.length <= valueLengthMax &&
  !/\s/.test(value) &&
  /\d|[a-z][A-Z]|[A-Z]{2}[a-z]|^[a-z]{20,}$|^[a-f]+$/.test(value);

export const cookiePosition = (name: string): string => `cookie ${name}`;

/** Whether only the text around the value identifies it, which is less certain than a field. */
export const isFromText = ({ at }: ResponseValue): boolean => at.startsWith('text ');

/** These describe the message, and hold no id of the application. */
const plainHeaders =
  /^(?:date|expires|last-modified|server.*|set-cookie|content-(?:type|security.*)|x-ratelimit.*)$/;

/** `target` is that of the request. */
export function valuesInResponse(target: string, response: TrafficResponse): ResponseValue[] {
  const found = new FoundValues();
  for (const [name, value] of response.headers) {
    if (name === 'set-cookie') found.addCookie(value);
    else if (name === 'location') found.addUrl(value, 'location');
    else if (name === 'etag' || isCredentialName(name))
      found.add(`header ${name}`, value.replace(/^[A-Za-z]+ /, ''), name);
  }
  const json = jsonOfBody(response.body);
  if (json !== undefined) addJson(found, json, target.split('?')[0]!);
  else if (response.body.length <= parsedBytesMax) {
    const type = headerOf(response, 'content-type') ?? '';
    if (/html|javascript|xml/i.test(type)) addMarkup(found, response.body.toString());
    else if (response.body.length <= valueLengthMax) addPlainText(found, response.body, target);
  }
  return [...found.values, ...valuesInText(response, json)];
}

/** The long ids that no field holds alone. They have a separate limit, and so displace no other. */
function valuesInText(
  { headers, body }: TrafficResponse,
  json: object | undefined,
): ResponseValue[] {
  const found = new FoundValues();
  const addIds = (text: string, source: string, except?: string): void => {
    if (found.values.length >= valuesMax) return;
    mapTextIds(text, (id, position) => {
      if (id !== except) found.add(`text ${source} ${position}`, id, '');
      return id;
    });
  };
  const addStrings = (value: unknown, source: string): void => {
    // Below a key that is an id, the position of a field is different on each day.
    if (typeof value === 'string') addIds(value, source, source.includes('*') ? undefined : value);
    else if (Array.isArray(value)) for (const item of value) addStrings(item, source);
    else if (isJsonRecord(value))
      for (const [key, item] of Object.entries(value)) {
        addIds(key, `key in ${source}`);
        addStrings(item, `${source}.${mapTextIds(key, () => '*')}`);
      }
  };
  for (const [name, value] of headers) if (!plainHeaders.test(name)) addIds(value, name);
  if (json === undefined) addIds(textOfBody(body) ?? '', 'body');
  else addStrings(json, 'json');
  return found.values;
}

class FoundValues {
  readonly values: ResponseValue[] = [];
  /** How often each position has occurred. */
  readonly #counts = new Map<string, number>();

  /** `name` is the field or path that describes the value. */
  add(position: string, value: string, name: string): void {
    const count = this.#counts.get(position) ?? 0;
    this.#counts.set(position, count + 1);
    const isFollowed = isNumericId(value) || mayBeGenerated(value);
    if (isFollowed && this.values.length < valuesMax)
      this.values.push({
        at: count === 0 ? position : `${position} #${count}`,
        // A slice would keep the whole page in memory.
        value: Buffer.from(value).toString(),
        noun: isNumericId(value) ? singularNounOf(name) : '',
      });
  }

  /** A script may copy a cookie into a header or a field, and decodes it for that. */
  addCookie(line: string): void {
    const [, name, value] = /^\s*([^=;\s]+)=([^;]*)/.exec(line) ?? [];
    if (name === undefined) return;
    this.add(cookiePosition(name), value!, name);
    this.add(`decoded cookie ${name}`, unescape(value!), name);
  }

  addUrl(url: string, source: string): void {
    const [, path = '', query = ''] = /^(?:https?:\/\/[^/?#]*)?([^?#]*)\??([^#]*)/.exec(url)!;
    const segments = path.split('/').map((segment) => unescape(segment.replace(formatSuffix, '')));
    const isValue = (text: string): boolean => isNumericId(text) || mayBeGenerated(text);
    const parameters = [...new URLSearchParams(query)];
    const shape = [
      segments.map((segment) => (isValue(segment) ? '*' : segment)).join('/'),
      parameters.map(([name, value]) => (isValue(value) ? name : `${name}=${value}`)).join('&'),
    ].join('?');
    for (const [index, segment] of segments.entries())
      if (isValue(segment))
        this.add(`${source} ${shape} ${index}`, segment, segments.slice(0, index).join('/'));
    for (const [name, value] of parameters)
      if (isValue(value)) this.add(`${source} ${shape} ${name}`, value, `${path}/${name}`);
  }
}

function addJson(found: FoundValues, json: object, requestPath: string): void {
  forEachScalar(json, (text, path) => {
    const keys = path.filter((key) => typeof key === 'string');
    // JSON-RPC returns a new id as its bare result.
    const isId = keys.length === 0 || isIdName(keys.at(-1)!) || keys.at(-1) === 'result';
    const position = `json ${path.map((key) => (typeof key === 'string' ? key : '')).join('.')}`;
    if (isNumericId(text) && !isId && text.length < uniqueLengthMin) return;
    found.add(position, text, [requestPath, ...keys].join('/'));
    if (/^(?:\/|https?:\/\/)\S+$/.test(text)) found.addUrl(text, position);
  });
}

/** Some endpoints respond with nothing but an id or a token, perhaps as a JSON string. */
const addPlainText = (found: FoundValues, body: Buffer, target: string): void =>
  found.add('body', body.toString().trim().replaceAll(/^"|"$/g, ''), target.split('?')[0]!);

const tags = /<([a-z][\w-]*)\s[^<>]*>/gi;
const attributes = /(?<=\s)([\w:-]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g;
/** Such as `csrfToken: 'x'`, `"nonce":"x"` or `&token=x`, in a script or an attribute. */
const tokenAssignments =
  /\b(\w{0,40}(?:token|nonce|csrf)\w{0,40})(?:["']?\s*[:=]\s*["']([^"'\s]+)["']|=([\w-]+)(?=["'&]))/gi;

function addMarkup(found: FoundValues, page: string): void {
  let list = '';
  for (const [tag, kind] of page.matchAll(tags)) {
    const named = new Map(
      Array.from(tag.matchAll(attributes), ([, name, double, single]) => [
        name!.toLowerCase(),
        withoutEntities(double ?? single!),
      ]),
    );
    // The options of a list have no name of their own.
    if (kind === 'select') list = named.get('name') ?? '';
    const field = kind === 'option' ? list : (named.get('name') ?? '');
    for (const [name, value] of named) {
      const isLink = /^(?:href|action|formaction)$/.test(name) || /^(?:\/|https?:)/.test(value);
      if (isLink && name !== 'src' && kind !== 'link') found.addUrl(value, 'link');
      // A token in base64 may begin with a slash too.
      if (/^(?:value|content|data-.*)$/.test(name))
        found.add(`${kind} ${field} ${name}`, value, field || name);
    }
  }
  for (const [, name, quoted, inUrl] of withoutEntities(page).matchAll(tokenAssignments))
    found.add(`script ${name}`, quoted ?? inUrl!, name!);
}

const entities: Readonly<Record<string, string>> = { amp: '&', quot: '"', lt: '<', gt: '>' };

const withoutEntities = (text: string): string =>
  text.replaceAll(
    /&(?:#(x[\da-f]{1,4}|\d{1,4})|(amp|quot|lt|gt));/gi,
    (_, code: string | undefined, name: string) =>
      code === undefined
        ? entities[name.toLowerCase()]!
        : String.fromCodePoint(Number(code.replace(/^x/i, '0x'))),
  );
