/** Reads the options of Maelstrom's system and workloads. Their names are Maelstrom's flags. */
import { usageError } from '../../src/core/errors.ts';
import { nearestHint } from '../../src/core/text/nearest.ts';

export type MaelstromOptions = Readonly<Record<string, string>>;

export function numberFromOptions(
  options: MaelstromOptions,
  name: string,
  fallback: number,
  min: number,
  max: number,
): number {
  const text = options[name];
  // `Number` would turn a blank text into 0, so that becomes NaN and is refused.
  const value = text === undefined ? fallback : text.trim() === '' ? Number.NaN : Number(text);
  if (value >= min && value <= max) return value;
  throw usageError(`${name} is "${text}": expected a number from ${min} to ${max}`);
}

export function countOf(options: MaelstromOptions, name: string, fallback: number): number {
  const count = numberFromOptions(options, name, fallback, 1, 100_000);
  if (Number.isInteger(count)) return count;
  throw usageError(`${name} is "${options[name]}": expected a whole number`);
}

/** Reads an option that must be one of `words`. The first word is the default. */
export function wordOf<Word extends string>(
  options: MaelstromOptions,
  name: string,
  words: readonly Word[],
): Word {
  const { [name]: text = words[0]! } = options;
  if (words.includes(text as Word)) return text as Word;
  throw usageError(`${name}: ${text} is not known`, nearestHint(text, words));
}
