/**
 * Parses request paths like Go's `net/url` and gorilla/mux, so that the embedded Toxiproxy routes
 * requests as the real one does.
 */
import { posix } from 'node:path';

/** Splits a request's target into its path, still escaped, and its query, including `?`. */
export function splitTarget(target: string): { readonly path: string; readonly query: string } {
  const local = target.replace(/^https?:\/\/[^/?]*/i, '');
  const queryAt = local.indexOf('?');
  return queryAt < 0
    ? { path: local, query: '' }
    : { path: local.slice(0, queryAt), query: local.slice(queryAt) };
}

/** The unescaped path; undefined if an escape is malformed. */
export function unescapePath(path: string): string | undefined {
  if (/%(?![\da-f]{2})/i.test(path)) return undefined;
  return path.replaceAll(/(?:%[\da-f]{2})+/gi, (escapes) =>
    Buffer.from(escapes.replaceAll('%', ''), 'hex').toString(),
  );
}

/** The path without `//`, `.` and `..`. Requests for other forms are redirected to it. */
export const cleanPath = (path: string): string => posix.normalize(`/${path}`);

/** Escapes a path as Go does, which escapes a few more characters than `encodeURI`. */
export const escapePath = (path: string): string =>
  encodeURI(path).replaceAll(
    /[!'()*#?]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );
