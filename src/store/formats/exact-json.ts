/**
 * Parses JSON without losing digits: numbers that JavaScript cannot hold exactly become strings,
 * because `JSON.parse` silently reads 9007199254740993 as 9007199254740992. The keys of objects are
 * sorted, so that equal objects compare equal.
 */
import { isFieldInOtherCase } from './field-names.ts';

const quote = 34;
const colon = 58;
const openBracket = 91;
const backslash = 92;
const closeBracket = 93;
const openBrace = 123;
const closeBrace = 125;

/**
 * Parses with `JSON.parse`, and again with a slow reviver only if one of the values that
 * `comparedIn` selects has an inexact number or unsorted keys. Throws as `JSON.parse` does.
 */
export function parseJsonExactly(
  text: string,
  comparedIn: (parsed: unknown) => readonly unknown[],
): unknown {
  const parsed: unknown = JSON.parse(text);
  return comparedIn(parsed).some(needsReviver)
    ? JSON.parse(text, reviveExactly as Reviver)
    : parsed;
}

/**
 * Selects the values of an operation that must be parsed exactly, because checkers compare them:
 * `value` and `key`. If field names are in another letter case, it selects all values.
 */
export const comparedFields = (record: unknown): readonly unknown[] => {
  if (typeof record !== 'object' || record === null) return none;
  if (Object.keys(record).some(isFieldInOtherCase)) return Object.values(record);
  const { value, key } = record as { readonly value?: unknown; readonly key?: unknown };
  return typeof value === 'object' || isInexact(value) || isInexact(key) ? [value, key] : none;
};

const none: readonly unknown[] = [];

function needsReviver(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return isInexact(value);
  if (Array.isArray(value)) return value.some(needsReviver);
  return !isInOrder(Object.keys(value)) || Object.values(value).some(needsReviver);
}

const isInexact = (value: unknown): boolean =>
  typeof value === 'number' &&
  (Number.isInteger(value) ? !Number.isSafeInteger(value) : !Number.isFinite(value));

/**
 * Whether the keys are sorted. Integer keys are exempt: JavaScript always puts them first and in
 * order.
 */
const isInOrder = (keys: readonly string[]): boolean =>
  keys.every((key, i) => i === 0 || keys[i - 1]! < key || /^\d+$/.test(keys[i - 1]!));

/**
 * Whether an object has a duplicate key, of which `JSON.parse` silently keeps the last. It compares
 * the number of keys in `parsed` with the number of colons in `text`.
 */
export function hasNameTwice(text: string, parsed: unknown): boolean {
  const names = countKeys(parsed);
  return countAllColons(text) !== names && countColonsOutsideStrings(text) !== names;
}

/** Fast path: an upper bound that is exact unless strings contain colons. */
function countAllColons(json: string): number {
  let colons = 0;
  for (let at = json.indexOf(':'); at >= 0; at = json.indexOf(':', at + 1)) colons++;
  return colons;
}

/** Counts the colons outside strings. Each follows a key. */
function countColonsOutsideStrings(json: string): number {
  let colons = 0;
  for (let at = 0; at < json.length; at++) {
    const code = json.charCodeAt(at);
    if (code === colon) colons++;
    else if (code === quote) {
      // Skip to the closing quote.
      while (json.charCodeAt(++at) !== quote) if (json.charCodeAt(at) === backslash) at++;
    }
  }
  return colons;
}

function countKeys(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0;
  let names = 0;
  if (Array.isArray(value)) for (const each of value) names += countKeys(each);
  else for (const name in value) names += 1 + countKeys((value as Record<string, unknown>)[name]);
  return names;
}

type Reviver = (key: string, value: unknown) => unknown;

/**
 * Sorts an object's keys, and replaces an inexact integer or an overflow with its source text.
 * TypeScript's types lack the third argument of a reviver, which has that text.
 */
function reviveExactly(
  _: string,
  value: unknown,
  { source }: { readonly source?: string },
): unknown {
  if (typeof value === 'object' && value !== null && !Array.isArray(value))
    return Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)));
  if (!isInexact(value) || source === undefined) return value;
  return /^-?\d+$/.test(source) || !Number.isFinite(value) ? source : value;
}

/**
 * Whether values are nested deeper than `depthMax`: recursive checkers would overflow the stack.
 */
export function isTooDeep(text: string): boolean {
  if (text.length < 2 * depthMax) return false;
  let depth = 0;
  let inString = false;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (inString) {
      if (code === backslash) at++;
      else if (code === quote) inString = false;
    } else if (code === quote) inString = true;
    else if (code === openBracket || code === openBrace) {
      if (++depth > depthMax) return true;
    } else if (code === closeBracket || code === closeBrace) depth--;
  }
  return false;
}

const depthMax = 200;
