/** Finds secrets in free text by what precedes them, or by a well-known format. */
import { jsonStringFinder } from './json-strings.ts';
import type { NameRule, Secrecy } from './names.ts';
import { isSecret, looksGenerated } from './values.ts';

/** Returns a placeholder, or the value itself if it is not secret. */
export type Hide = (value: string, secrecy: Secrecy) => string;

// Each of these four patterns captures the text before a secret, and then the secret.
const urlPassword = /(:\/\/[^\s:/@"]{0,100}:)([^\s/"]{1,500}(?=@)|(?!\d+…)[^\s/"@]{1,500}(?=…))/g;
const credentials = /\b((?:[Bb]earer|Basic|(?<=rization\W{1,4})\w{3,10}) )([\w.~+/=-]{7,})/g;
const cookies = /(cookie\\?["']?: ?\[? ?\\?["']?)([^\r\n"'\\]+)/gi;
const keyInQuery = /([?&](?:key|code)=)([\w-]+)/g;
/** JSON Web Tokens, and the keys of Stripe, GitHub, Slack and AWS. */
const formats =
  /(?<![\w-])(?:eyJ[\w-]{10,}\.[\w.-]+|(?:[sr]k_(?:live|test)_|whsec_|gh[pousr]_|github_pat_|xox[abp]-)[\w-]{10,}|AKIA[A-Z\d]{16})/g;
/** The hashes of bcrypt, Argon2, scrypt, crypt(3), Django and PostgreSQL. */
const passwordHashes =
  /(?:\$(?:2[abxy]|argon2i?d?|scrypt|pbkdf2[\w-]{0,9}|[56y])|pbkdf2_sha\d+|SCRAM-SHA-256)\$(?:[\w$./+=:-]|,(?=[a-z]=)){20,500}/g;
/** A fast test that rules out most strings. */
const anyFormat =
  /\w\$|:\/\/|earer |Basic |eyJ|k_[lt]|whsec_|gh._|_pat_|xox|AKIA|key=|code=|cookie|rization/i;

export const mayHaveFormat = (text: string): boolean => anyFormat.test(text);

/** Whether the text has a URL's password, a JSON Web Token or a vendor's key. */
export const hasCredential = (text: string): boolean =>
  mayHaveFormat(text) && (text.search(urlPassword) >= 0 || text.search(formats) >= 0);

/** Replaces JSON Web Tokens and vendors' keys. Unlike a URL's password, none is a mere default. */
export const replaceIssuedKeys = (text: string, replacement: string): string =>
  text.replace(formats, replacement);

/** Hides the secrets that have a well-known format, such as a URL's password or an API key. */
export function hideFormats(text: string, hide: Hide): string {
  if (!mayHaveFormat(text)) return text;
  const hideSecondGroup = (secrecy: Secrecy) => (_: string, before: string, value: string) =>
    before + hide(value, secrecy);
  return text
    .replace(urlPassword, hideSecondGroup('always'))
    .replace(credentials, hideSecondGroup('if-random'))
    .replace(cookies, (all) => all.replaceAll(/(=)([^;\s]+)/g, hideSecondGroup('if-random')))
    .replace(keyInQuery, (all, before: string, value: string) =>
      looksGenerated(value) ? before + hide(value, 'always') : all,
    )
    .replace(passwordHashes, (value) => hide(value, 'always'))
    .replace(formats, (value) => hide(value, 'always'));
}

const colour = String.raw`(?:\x1b\[[\d;]{1,12}m){0,3}`;
/**
 * Matches what introduces a value: `name=`, `"name": `, `\"name\":`, `user[name]=`, `/name/`,
 * `<name>` and `--name `. Its groups are the name, the quote or bracket that closes the name, the
 * sign, and the `[` that opens a list of strings.
 */
const label = new RegExp(
  String.raw`(?<![\w-])([\w-]{2,64})(\\{0,3}["'\x60]|\]|%5D)?${colour}( ?(?:=>|[:=])\s{0,8}|[/>]|(?<=--[\w-]{2,64}) )(\[ ?(?=\\?["']))?${colour}`,
  'g',
);
/**
 * Quoted values, whose end may be cut off. Two things do not match: `"users".id`, which is a SQL
 * table, and the quote that closes a JSON string, as in `{"message":"password: ","id":1}`.
 */
const strings = [
  /(")(?!\w+"\.["\w]|[}\]]{0,8}(?:, ?"|$))((?:[^"\\\n…]|\\.){0,16384})/y,
  /(')((?:[^'\\\n…]|\\.|''){0,16384})/y,
  /(\\{1,3}")((?:[^"\\\n…]|(?!\1)\\.){0,16384})/y,
];
/** An unquoted value. The empty first group stands for the quote, as in `strings`. */
const bare = /()((?![[{(])(?:\[secret-\d+\]|[^\s\p{Cc}"'\\&,;)\]}<…]){1,16384})/uy;
/** One segment of a URL's path. */
const segment = /()([\w.~%-]+)/y;
/** A run's folder looks generated, and its parent may have a name like `store-session-none`. */
const runFolderName = /^\d{8}T\d{6}-\d{3}Z-/;

const mayBeSecretSegment = (value: string): boolean =>
  looksGenerated(value) && !runFolderName.test(value);

/** Hides the values of secret names in JSON, queries, forms, headers, flags and log lines. */
export function hideNamed(text: string, names: NameRule, hide: Hide): string {
  const stringEndAt = jsonStringFinder(text);
  let result = '';
  let copied = 0;
  // `matchAll` would copy the pattern, which takes longer than searching a short text.
  label.lastIndex = 0;
  for (let match; (match = label.exec(text)) !== null;) {
    const { 0: all, 1: name, 2: closing, 3: sign, 4: list, index } = match;
    const secrecy = index < copied ? undefined : names.secrecyOf(name!);
    let start = secrecy === undefined ? undefined : index + all.length;
    // The loop is skipped for a name that is not secret. It runs once for a single value, and once
    // for each item of a list.
    while (start !== undefined) {
      const [matched = '', quote = '', whole = ''] = valueAt(text, start, sign === '/') ?? [];
      // A value without its closing quote ends with the JSON string that it is in, if any.
      const isUnclosed: boolean = quote === "'" && text[start + matched.length] !== quote;
      const stringEnd: number | undefined = isUnclosed ? stringEndAt(start) : undefined;
      const value: string = whole.slice(0, stringEnd && stringEnd - start - quote.length);
      const isJsonNumber = quote === '' && closing?.endsWith('"') === true && sign!.startsWith(':');
      // "cannot read password: permission denied" has no secret, nor has the path /password/reset.
      const isData = quote !== '' || isJsonNumber || sign === '=' || sign === '>';
      // Outside of data, a value that starts like `12/…` or `//…` is left visible.
      const isHarmless =
        sign === '/' ? !mayBeSecretSegment(value) : /^\d+\/|^\/\//.test(value) && !isData;
      const hidden = isHarmless ? value : hide(value, isData ? secrecy : 'if-random');
      const end: number = start + quote.length + value.length;
      // Searching inside every long value would take quadratic time on `token:token:…`.
      if (hidden !== value || (quote === '' && value.length > 200)) {
        result += text.slice(copied, start + quote.length);
        // A placeholder for a JSON number is put in quotes, so that the JSON stays valid.
        result += isJsonNumber && hidden !== value ? closing + hidden + closing : hidden;
        copied = end;
      }
      const comma = list && /^\\?["'], ?(?=\\?["'])/.exec(text.slice(end, end + 6))?.[0];
      start = comma === undefined ? undefined : end + comma.length;
    }
  }
  return result + text.slice(copied);
}

/** The values that `hideNamed` would hide. */
export function namedValuesIn(text: string, names: NameRule): string[] {
  const values: string[] = [];
  hideNamed(text, names, (value, secrecy) => {
    if (isSecret(value, secrecy)) values.push(value);
    return value;
  });
  return values;
}

function valueAt(text: string, start: number, isInPath: boolean): RegExpExecArray | undefined {
  for (const pattern of isInPath ? [segment] : [...strings, bare]) {
    pattern.lastIndex = start;
    const found = pattern.exec(text);
    if (found !== null) return found;
  }
  return undefined;
}
