/**
 * Parses JSON without losing digits: numbers that JavaScript cannot hold exactly become strings,
 * because `JSON.parse` silently reads 9007199254740993 as 9007199254740992. The keys of objects are
 * sorted, so that equal objects compare equal.
 */
import { isFieldInOtherCase } from './field-names.ts';

/** Parses a second time, slowly, only where it is needed. Throws as `JSON.parse` does. */
export function parseExactly(
  text: string,
  looksAt: (parsed: unknown) => readonly unknown[],
): unknown {
  const parsed: unknown = JSON.parse(text);
  return looksAt(parsed).some(needsCare) ? JSON.parse(text, careful as Reviver) : parsed;
}

/** The fields of an operation whose values checkers compare. */
export const comparedFields = (record: unknown): readonly unknown[] => {
  if (typeof record !== 'object' || record === null) return none;
  if (Object.keys(record).some(isFieldInOtherCase)) return Object.values(record);
  const { value, key } = record as { readonly value?: unknown; readonly key?: unknown };
  return typeof value === 'object' || isInexact(value) || isInexact(key) ? [value, key] : none;
};

const none: readonly unknown[] = [];

function needsCare(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return isInexact(value);
  if (Array.isArray(value)) return value.some(needsCare);
  return !isInOrder(Object.keys(value)) || Object.values(value).some(needsCare);
}

const isInexact = (value: unknown): boolean =>
  typeof value === 'number' &&
  (Number.isInteger(value) ? !Number.isSafeInteger(value) : !Number.isFinite(value));

/** JavaScript always puts integer keys first and in order. */
const isInOrder = (keys: readonly string[]): boolean =>
  keys.every((key, i) => i === 0 || keys[i - 1]! < key || /^\d+$/.test(keys[i - 1]!));

/** Whether an object has a name twice, of which `JSON.parse` silently keeps the last. */
export function hasNameTwice(text: string, parsed: unknown): boolean {
  const names = namesIn(parsed);
  return allColonsIn(text) !== names && colonsIn(text) !== names;
}

/** Fast path: an upper bound that is exact unless strings contain colons. */
function allColonsIn(json: string): number {
  let colons = 0;
  for (let at = json.indexOf(':'); at >= 0; at = json.indexOf(':', at + 1)) colons++;
  return colons;
}

/** Colons outside strings; each follows a name. */
function colonsIn(json: string): number {
  let colons = 0;
  for (let at = 0; at < json.length; at++) {
    const code = json.charCodeAt(at);
    if (code === 58) colons++;
    else if (code === 34) while (json.charCodeAt(++at) !== 34) if (json.charCodeAt(at) === 92) at++;
  }
  return colons;
}

function namesIn(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0;
  let names = 0;
  if (Array.isArray(value)) for (const each of value) names += namesIn(each);
  else for (const name in value) names += 1 + namesIn((value as Record<string, unknown>)[name]);
  return names;
}

type Reviver = (key: string, value: unknown) => unknown;

/** TypeScript's types lack the third argument, which has the number's source text. */
function careful(_: string, value: unknown, { source }: { readonly source?: string }): unknown {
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
  let inText = false;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (inText) {
      if (code === 92) at++;
      else if (code === 34) inText = false;
    } else if (code === 34) inText = true;
    else if (code === 91 || code === 123) {
      if (++depth > depthMax) return true;
    } else if (code === 93 || code === 125) depth--;
  }
  return false;
}

const depthMax = 200;
