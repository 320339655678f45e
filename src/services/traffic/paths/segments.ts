/** Splits a path into segments, and judges each by its spelling alone. */
import { unescape } from 'node:querystring';
import { formatSuffix } from '../slots.ts';

export interface PathSegment {
  /** As it was sent. */
  readonly text: string;
  /** The decoded part that may be a value. */
  readonly word: string;
  /** The segment with `*` for that part: `*.json`, `*:archive` or `Orders(*)`. */
  readonly masked: string;
  /** It ends the path of a POST, where APIs put their verbs. */
  readonly mayBeVerb: boolean;
}

export const plainWord = /^[A-Za-z_.][A-Za-z_.:-]{0,39}$/;
/** The words of a prefix such as `/api/v1`, which the name of a resource follows. */
export const mountWord = /^(?:|api|rest|v\d+)$/;
export const fileEnding =
  /.\.(?:txt|md|pdf|png|jpe?g|gif|svg|webp|mp[34]|docx?|xlsx?|zip|t?gz|tar|bin|log|ya?ml|ics|vcf)$/i;

const domainName = /\w\.(?:com|org|net|io|test|example)\.?$/;
const apiWord = /^(?:|v\d+(?:\.\d+)?(?:(?:alpha|beta)\d*)?|r0|oauth2|2fa|s3|i18n|@me)$/i;
/** Versions, and the names of standards, as in `shop.v1.Orders` or `disable_2fa`. */
const termWithDigit =
  /[vV]\d(?:(?:alpha|beta)\d)?|2fa|3ds|3pid|[abep]2[abcep]|u2f|k8s|[il]1[08]n|x509|ec2|s3|md5|(?:o?auth|saml|fido|http|ipv)\d|(?:sha|base|pkcs)\d+/gi;

export function pathSegmentsOf(method: string, path: string): PathSegment[] {
  const all = path.split('/');
  const last = all.findLastIndex((text) => text !== '');
  return all.map((text, index) => {
    const mayBeVerb = method === 'POST' && index === last;
    // OData puts a key in parentheses, and Google's APIs put a verb after a colon.
    const [, entity, key] = /^([A-Z][A-Za-z_.]*)\((.+)\)$/.exec(text) ?? [];
    if (key) return { text, word: `(${key})`, masked: `${entity}(*)`, mayBeVerb: false };
    const [, name, verb] = (mayBeVerb && /^([\w-]+):([a-z][A-Za-z]+)$/.exec(text)) || [];
    if (name) return { text, word: name, masked: `*:${verb}`, mayBeVerb: false };
    const stem = text.replace(formatSuffix, '');
    return { text, word: unescape(stem), masked: `*${text.slice(stem.length)}`, mayBeVerb };
  });
}

/** A `term`, such as `saml2`, is unlike most words of an API, and yet may be one. */
export function spellingOf(word: string, index: number): 'api' | 'word' | 'term' | 'value' {
  if (apiWord.test(word) || (index === 1 && /^\d\.\d+$/.test(word))) return 'api';
  if (domainName.test(word) || isRandomLetters(word)) return 'value';
  if (plainWord.test(word)) return 'word';
  const letters = word.replaceAll(termWithDigit, 'x');
  return /^\$?(?:[A-Z]?[a-z]{1,19}(?![a-z])[_.-]?){1,9}$/.test(letters) ? 'term' : 'value';
}

/** A hash or a random id that happens to have no digit. */
function isRandomLetters(word: string): boolean {
  if (/^[a-f]{8,}$/.test(word)) return true;
  if (word.length < 16 || !/[a-z]/.test(word)) return false;
  const shareOf = (letters: RegExp): number => (word.match(letters)?.length ?? 0) / word.length;
  return shareOf(/[A-Z]/g) > 1 / 3 && shareOf(/[aeiou]/gi) < 1 / 4;
}
