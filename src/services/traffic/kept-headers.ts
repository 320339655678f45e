/** Decides which headers of a message belong to a recording, and makes them safe to send. */
import type { HeaderPair, TrafficResponse } from './messages.ts';

/** They describe one connection, so a proxy does not pass them on. */
const ofConnection =
  /^(connection|keep-alive|proxy-connection|te|trailer|transfer-encoding|upgrade|http2-settings|expect|proxy-authorization)$/;
const ofCaching = /^(if-none-match|if-modified-since|if-range|cache-control|pragma)$/;
const validName = /^[\w!#$%&'*+.^`|~-]+$/;

export const isReadMethod = (method: string): boolean => /^(GET|HEAD|OPTIONS)$/.test(method);

/** Pairs the names and values of Node's `rawHeaders`. */
export function headerPairsOf(raw: readonly string[]): HeaderPair[] {
  const pairs: HeaderPair[] = [];
  for (let at = 0; at < raw.length; at += 2) pairs.push([raw[at]!.toLowerCase(), raw[at + 1]!]);
  return pairs;
}

export const withoutConnectionHeaders = (headers: readonly HeaderPair[]): HeaderPair[] =>
  headers.filter(([name]) => !ofConnection.test(name));

/** On a write, `If-None-Match` is a precondition and not about a cache, so it stays. */
export const withoutCacheHeaders = (method: string, headers: readonly HeaderPair[]): HeaderPair[] =>
  headers.filter(([name]) => !(isReadMethod(method) && ofCaching.test(name)));

export function keptRequestHeaders(method: string, headers: readonly HeaderPair[]): HeaderPair[] {
  const kept = withoutCacheHeaders(method, withoutConnectionHeaders(headers));
  return kept.filter(([name]) => name !== 'accept-encoding' && name !== 'content-length');
}

/** For a response whose body has been decompressed. */
export const keptResponseHeaders = (headers: readonly HeaderPair[]): HeaderPair[] =>
  withoutConnectionHeaders(headers).filter(([name]) => !/^content-(encoding|length)$/.test(name));

/** A read is replayed without its conditions, so the service will respond with 200, not 304. */
export const unconditional = (method: string, response: TrafficResponse): TrafficResponse =>
  response.status === 304 && isReadMethod(method) ? { ...response, status: 200 } : response;

/**
 * Drops what HTTP/1.1 cannot carry, such as the pseudo-headers of HTTP/2. In the result each
 * character stands for one byte, as in Node's own headers.
 */
export const sendableHeaders = (headers: readonly HeaderPair[]): HeaderPair[] =>
  headers.filter(([name]) => validName.test(name)).map(([name, value]) => [name, asBytes(value)]);

function asBytes(value: string): string {
  const bytes = /[\u0100-\uffff]/.test(value) ? Buffer.from(value).toString('latin1') : value;
  return bytes.replaceAll(/[^\t -~\x80-\xff]+/g, ' ');
}

/** Percent-encodes what a request line cannot carry. The result is a path, never a URL. */
export const sendableTarget = (target: string): string =>
  (target.startsWith('/') ? target : `/${target}`).toWellFormed().replaceAll(/[^!-~]+/g, encodeURI);
