/** Heuristics that distinguish secrets from ordinary values. */
import { unescape } from 'node:querystring';
import type { Secrecy } from './names.ts';
import { hasPlaceholder } from '../core/text/secret-placeholder.ts';

/** A shorter value is hidden only if a name marks it as secret. */
const searchedCharsMin = 7;

/** Whether a value under a name of this secrecy must be hidden. */
export const isSecret = (value: string, secrecy: Secrecy): boolean =>
  secrecy === 'always'
    ? !/^(?:null|nil|none|undefined|true|false|[?_]|\$\d+|\**|…|\[secret-\d+\]…?)$/i.test(value)
    : secrecy === 'if-random' && looksRandom(value);

/**
 * Whether a value has letters together with digits, mixed case or 16 lowercase letters in a row.
 * False for a word, a number, a date, a host with its port, and the name of an error.
 */
export const looksRandom = (value: string): boolean =>
  value.length >= searchedCharsMin &&
  !/\s|^\d{4}-\d\d-\d\d|^[a-z]+[-_:]\d{1,5}$|(?:Error|Exception):?$/.test(value) &&
  !hasPlaceholder(value) &&
  /[a-z]/i.test(value) &&
  /\d|[a-z][A-Z]|[A-Z]{2}[a-z]|[a-z]{16}/.test(value);

/**
 * Whether a secret may be replaced wherever it occurs. Replacing the password `postgres` everywhere
 * would garble the output, and `[secret-1]://db` would give it away.
 */
export const isSearchable = (value: string): boolean =>
  looksRandom(value) || (value.length >= 8 && !/^(?:[a-z]{0,12}|[\d.]{0,15})$/i.test(value));

/**
 * Whether a text is one word that cannot show a secret by itself: it is shorter than any searchable
 * value or known format, and has no sign that could join a name to a value.
 */
export const isShortWord = (text: string): boolean =>
  text.length < searchedCharsMin && /^\w*$/.test(text);

/** Whether a value looks like a generated key, even without a name that says so. */
export const looksGenerated = (value: string): boolean =>
  /^(?:\w[\w.:=-]*|[a-z\d][a-z\d+/]+=*)$/i.test(value) &&
  (value.match(/[a-z\d]{12,}/gi) ?? []).some((run) => looksRandom(run) && !camelCase.test(run));

const camelCase = /^[A-Z]?[a-z]+(?:[A-Z][a-z]+)*\d{0,2}$/;

/**
 * Returns the parts of a secret that also occur alone: credentials, cookies, the lines of a key.
 */
export function partsOf(value: string): string[] {
  // Try the form `Scheme credentials`. Anything else is split at cookie names and line breaks.
  const [, scheme, credentials] = /^(\w+) (\S+)$/.exec(value) ?? [];
  if (credentials === undefined)
    return value.split(/(?:^|; )[\w.-]+=(?=[^=])|\r?\n|;/).filter(looksRandom);
  // Basic credentials are `user:password` in base64.
  const login = /^basic$/i.test(scheme!) ? Buffer.from(credentials, 'base64').toString() : '';
  return [credentials, login.slice(login.indexOf(':') + 1)];
}

/** The password of a URL, and generated keys in its user, path and query, as in a webhook's. */
export function secretsInUrl(value: string): string[] {
  const url = /^[\w+]+:\/\/[^/]/.test(value) ? URL.parse(value) : null;
  if (url === null) return [];
  const parts = [url.username, ...url.pathname.split('/'), ...url.searchParams.values()];
  return [unescape(url.password), ...parts.filter(looksGenerated)];
}
