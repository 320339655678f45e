/**
 * Reads all of a HAR entry but its bodies, and evens out how browsers and tools write it. Any field
 * may be missing or have another type.
 */
import { fields } from '../../../core/data/fields.ts';
import { sendableHeaders, sendableTarget } from '../kept-headers.ts';
import {
  type HeaderPair,
  headerOf,
  type TrafficRequest,
  type TrafficResponse,
} from '../messages.ts';
import { skipReasons, whySkipped } from '../skipping.ts';

export type HarFields = Readonly<Record<string, unknown>>;

export interface EntryHead {
  readonly origin: string;
  /** With the headers of the connection, which help to restore the body. */
  readonly request: Omit<TrafficRequest, 'body'>;
  readonly response: Omit<TrafficResponse, 'body'>;
}

export const stringIn = (value: unknown): string =>
  typeof value === 'string' || typeof value === 'number' ? String(value) : '';

export const objectsIn = (value: unknown): HarFields[] =>
  Array.isArray(value) ? value.map(fields) : [];

/** Undefined unless the URL is one of HTTP: browsers also list `data:` and their extensions. */
export function entryHeadOf(entry: HarFields): EntryHead | undefined {
  const [request, response] = [fields(entry['request']), fields(entry['response'])];
  const address = stringIn(request['url']).replace(/^ws/, 'http');
  const url = URL.parse(address);
  if (url === null || !/^https?:$/.test(url.protocol)) return undefined;
  // `URL` would resolve `..` and encode quotes, which the client did not do.
  const target = /^https?:\/\/[^/?#]+([^#]*)/i.exec(address)?.[1] ?? url.pathname + url.search;
  return {
    origin: url.origin,
    request: {
      method: stringIn(request['method']).toUpperCase(),
      target: sendableTarget(target),
      headers: sendableHeaders(requestHeadersOf(request, url)),
    },
    response: {
      status: Number(stringIn(response['status'])),
      headers: sendableHeaders(responseHeadersOf(response)),
    },
  };
}

/** Why the entry is not replayed, or undefined. */
export function whyEntrySkipped(
  entry: HarFields,
  { request, response }: EntryHead,
): string | undefined {
  const isWebSocket = entry['_resourceType'] === 'websocket';
  if (isWebSocket || stringIn(fields(entry['request'])['url']).startsWith('ws'))
    return skipReasons.webSocket;
  const why = whySkipped(request, response);
  if (why !== undefined) return why;
  // Chrome marks its own redirects, as for HSTS, with this header.
  const isInternal = headerOf(response, 'non-authoritative-reason') !== undefined;
  if (entry['_fromCache'] || stringIn(entry['_fetchType']).endsWith('Cache') || isInternal)
    return response.status === 304 ? undefined : "responses from the browser's cache";
  // What a service worker passes on to the server has a second entry.
  if (entry['_wasFulfilled'] || fields(entry['response'])['_fetchedViaServiceWorker'])
    return 'responses from a mock or a service worker';
  // A browser gives a failed request the status 0.
  if (stringIn(fields(entry['response'])['status']) === '') return skipReasons.unsavedResponse;
  const hasStatus = Number.isInteger(response.status) && response.status >= 200;
  const isSendable = /^[A-Z][A-Z-]*$/.test(request.method) && request.method !== 'CONNECT';
  if (!isSendable) return 'requests whose method is CONNECT or not valid';
  return hasStatus && response.status < 1000 ? undefined : skipReasons.noResponse;
}

const pairsIn = (headers: unknown): HeaderPair[] =>
  objectsIn(headers).map(({ name, value }) => [stringIn(name).toLowerCase(), stringIn(value)]);

const cookiesIn = (message: HarFields): string[] =>
  objectsIn(message['cookies'])
    .filter(({ name }) => stringIn(name) !== '')
    .map(({ name, value }) => `${stringIn(name)}=${stringIn(value)}`);

const valuesOf = (headers: readonly HeaderPair[], wanted: string): string[] =>
  headers.filter(([name]) => name === wanted).map(([, value]) => value);

function requestHeadersOf(request: HarFields, url: URL): HeaderPair[] {
  const given = pairsIn(request['headers']);
  // HTTP/2 sends each cookie as a header, and HTTP/1.1 allows only one.
  const inHeaders = valuesOf(given, 'cookie').flatMap((value) => value.split('\n'));
  const cookies = inHeaders.length > 0 ? inHeaders : cookiesIn(request);
  // Firefox appends the headers that it finds in a body, so the first type counts.
  const type =
    valuesOf(given, 'content-type')[0] ?? stringIn(fields(request['postData'])['mimeType']);
  const headers: HeaderPair[] = [['host', valuesOf(given, 'host')[0] || url.host]];
  for (const [name, value] of given) {
    if (name === 'origin' || name === 'referer') headers.push([name, withoutTls(value, url)]);
    else if (!/^(host|cookie|content-type)$/.test(name)) headers.push([name, value]);
  }
  if (type !== '') headers.push(['content-type', type]);
  if (cookies.length > 0) headers.push(['cookie', cookies.join('; ')]);
  return headers;
}

/** The replay has no TLS, and a check against CSRF compares the scheme too. */
const withoutTls = (value: string, { origin }: URL): string =>
  URL.parse(value)?.origin === origin ? value.replace(/^https:/i, 'http:') : value;

function responseHeadersOf(response: HarFields): HeaderPair[] {
  const given = pairsIn(response['headers']);
  const headers = given.filter(([name]) => name !== 'set-cookie');
  const inHeaders = unfolded(valuesOf(given, 'set-cookie'));
  for (const cookie of inHeaders.length > 0 ? inHeaders : cookiesIn(response))
    headers.push(['set-cookie', cookie]);
  const type = stringIn(fields(response['content'])['mimeType']);
  if (type.includes('/') && valuesOf(given, 'content-type').length === 0)
    headers.push(['content-type', type]);
  const location = stringIn(response['redirectURL']);
  if (location !== '' && valuesOf(given, 'location').length === 0)
    headers.push(['location', location]);
  return headers;
}

/**
 * Firefox and Playwright may join cookies with line breaks, and Safari joins them with commas. The
 * comma in a date is not followed by `name=`.
 */
function unfolded(values: readonly string[]): string[] {
  const separator = values.length === 1 ? /\r?\n|, (?=[^\s;,="]+=)/ : /\r?\n/;
  return values.flatMap((value) => value.split(separator)).filter((value) => value !== '');
}
