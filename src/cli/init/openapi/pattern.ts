/**
 * Generates strings that match the `pattern` of a JSON Schema, and validates strings against it.
 */
import { createRequire } from 'node:module';
import { createContext, Script } from 'node:vm';
import type RandExp from 'randexp';
import { scalarString } from './document.ts';
import { numericKeyword, type FlatSchema } from './schema.ts';

const lengthMax = 255;

/** Whether the string satisfies the schema's length limits and pattern. */
export function allowsString(schema: FlatSchema, text: string): boolean {
  const pattern = scalarString(schema.fields['pattern']);
  return (
    text.length >= (numericKeyword(schema, 'minLength') ?? 0) &&
    text.length <= (numericKeyword(schema, 'maxLength') ?? Infinity) &&
    (pattern === undefined || matches(pattern, text))
  );
}

// A match runs as a `vm` script, because only that can be given a timeout.
const context = createContext();
const match = new Script('regExp.test(text)');
/** The patterns that were invalid or timed out. */
const unusable = new Set<string>();

/**
 * Tests the text against a pattern. The pattern may backtrack forever, so it runs with a timeout,
 * and is not tried again after an error.
 */
function matches(pattern: string, text: string): boolean {
  if (unusable.has(pattern)) return false;
  try {
    Object.assign(context, { regExp: regExpOf(pattern), text });
    return match.runInContext(context, { timeout: 1000 }) === true;
  } catch {
    unusable.add(pattern);
    return false;
  }
}

/**
 * Uses the flag `u` only for patterns with `\p{…}`, because it refuses escapes that other dialects
 * allow, such as `\_`.
 */
const regExpOf = (pattern: string): RegExp =>
  new RegExp(pattern, /\\p\{/i.test(pattern) ? 'u' : '');

/** Returns a string that the schema allows, or undefined if none is found. */
export function stringMatching(schema: FlatSchema): string | undefined {
  const pattern = scalarString(schema.fields['pattern']) ?? '';
  if (pattern.length > 1000) return undefined;
  const minLength = Math.min(numericKeyword(schema, 'minLength') ?? 0, lengthMax);
  const isAllowed = (text: string): boolean =>
    text !== '' && text.length <= lengthMax && allowsString(schema, text);
  return (
    candidatesFor(pattern, minLength).find(isAllowed) ??
    candidatesFor(pattern, 0)
      .map((text) => text.padEnd(minLength, text.at(-1)))
      .find(isAllowed) ??
    // Last, because many servers take an empty string for a missing one.
    (allowsString(schema, '') ? '' : undefined)
  );
}

/** Ranges of characters, each as its first and its last. */
type Alphabet = readonly string[];

/** Plainest first, because a server often accepts less than its pattern does. */
const alphabets: readonly Alphabet[] = [
  ['az'],
  ['az', '19'],
  ['az', 'AZ', '19'],
  ['!~'],
  [' \ud7ff'],
];

/** Limits the work for one string, because nested repeats multiply. */
const stepsMax = 100_000;

/**
 * Generates the same strings every time: first with the first choices and the fewest repeats, then
 * with later and more. They must be checked, because randexp skips lookaheads, and classes that
 * have no character of the alphabet.
 */
function* candidatesFor(pattern: string, minLength: number): Generator<string> {
  try {
    for (let offset = 0; offset <= Math.max(minLength, 1); offset++)
      for (const alphabet of alphabets) yield generate(pattern, alphabet, offset);
  } catch (thrown) {
    if (!(thrown instanceof SyntaxError || thrown instanceof RangeError)) throw thrown;
  }
}

/** Wherever randexp would draw a number, it gets the one `offset` above the lowest. */
function generate(pattern: string, alphabet: Alphabet, offset: number): string {
  // Loaded on first use, because few schemas have a pattern and no example.
  const PatternSampler = createRequire(import.meta.url)('randexp') as typeof RandExp;
  const sampler = new PatternSampler(withSupportedSyntax(pattern));
  sampler.defaultRange.subtract(sampler.defaultRange.clone());
  for (const range of alphabet)
    sampler.defaultRange.add(range.codePointAt(0)!, range.codePointAt(1));
  let steps = 0;
  sampler.randInt = (min, max) => {
    const choice = Math.min(min + offset, max);
    steps += choice + 1;
    if (steps > stepsMax) throw new RangeError('the pattern repeats too much');
    return choice;
  };
  return sampler.gen();
}

/** randexp knows no lookbehinds and no classes such as `\p{Lu}`, for which one member stands in. */
const withSupportedSyntax = (pattern: string): string =>
  pattern
    .replaceAll(/\(\?<(?=[=!])/g, '(?')
    .replaceAll(/\\p\{[^}]*\}/gi, (name) => regExpOf(name).exec('a1A_ ~')?.[0] ?? '');
