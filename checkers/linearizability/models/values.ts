/**
 * Converts the values of a history to atoms: primitives that compare with `===`, so that no search
 * step traverses a structure.
 *
 * A wrong equality would be a wrong verdict, so these are the rules. Numbers, strings, booleans and
 * null are compared directly. Two lists are equal if their elements are; two maps if their fields
 * are, in any order. A value without such a meaning, such as a function or a `Map`, is refused.
 */
import { dataError } from '../../../src/core/errors.ts';

/** A value of a history, made comparable. */
export type Atom = number | string | boolean | null;

/**
 * A structure becomes a marker followed by its JSON; so does a plain string that begins with the
 * marker.
 */
export function atom(value: unknown): Atom {
  if (typeof value === 'string') return isMarked(value) ? marked(canonicalJson(value)) : value;
  if (typeof value === 'boolean' || (typeof value === 'number' && Number.isFinite(value)))
    return value;
  if (value === undefined || value === null) return null;
  return typeof value === 'bigint' ? wholeNumber(value) : marked(canonicalJson(value));
}

/** 5n equals 5; numbers too large to be exact are strings of digits, as in histories. */
const wholeNumber = (value: bigint): number | string =>
  Number.isSafeInteger(Number(value)) ? Number(value) : String(value);

const mark = '\u0000';
const isMarked = (text: string): boolean => text.charCodeAt(0) === 0;
const marked = (text: string): string => mark + text;

/** JSON with sorted fields, and with numbers that JSON cannot represent. */
function canonicalJson(value: unknown): string {
  if (typeof value === 'number' && !Number.isFinite(value)) return String(value);
  if (typeof value === 'bigint') return JSON.stringify(wholeNumber(value));
  if (Array.isArray(value)) return `[${Array.from(value, canonicalJson).join()}]`;
  if (value === null || value === undefined) return 'null';
  if (typeof value === 'object')
    return hasToJson(value) ? canonicalJson(value.toJSON()) : objectJson(value);
  if (['number', 'string', 'boolean'].includes(typeof value)) return JSON.stringify(value);
  throw incomparable(typeof value);
}

/** Whether it defines its own JSON form, as `Date` does. */
const hasToJson = (value: object): value is { toJSON(): unknown } =>
  'toJSON' in value && typeof value.toJSON === 'function';

function objectJson(value: object): string {
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== null && prototype !== Object.prototype)
    throw incomparable(`an object of ${value.constructor.name}`);
  const fields = Object.entries(value)
    .filter(([, field]) => field !== undefined)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, field]) => `${JSON.stringify(name)}:${canonicalJson(field)}`);
  return `{${fields.join()}}`;
}

const incomparable = (kind: string) =>
  dataError(`a value is ${kind}, and two of those cannot be compared`);

/** The value as a string for concatenation: a string is unchanged, anything else is JSON. */
export function plainText(value: Atom): string {
  if (typeof value !== 'string') return String(value);
  if (!isMarked(value)) return value;
  const text = value.slice(mark.length);
  return text.startsWith('"') ? (JSON.parse(text) as string) : text;
}

/** For display; strings are quoted, so that 1 and "1" look different. */
export function describeAtom(value: Atom): string {
  const json =
    typeof value === 'string' && isMarked(value) ? value.slice(mark.length) : JSON.stringify(value);
  return json.length > describedLengthMax ? `${json.slice(0, describedLengthMax)}…` : json;
}

const describedLengthMax = 80;

/** The suffix of a call's description, which is empty for an `ok`. */
export const outcomeSuffix = (outcome: 'ok' | 'fail' | 'info'): string =>
  outcome === 'ok' ? '' : outcome === 'fail' ? ': fail' : ': unknown';
