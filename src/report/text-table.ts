/**
 * Formats values as bounded display strings, and interns the strings of the operations.
 *
 * The table's total size is limited too. Otherwise a workload that reads ever longer lists would
 * make the size of a report quadratic in the number of operations.
 */
import { shortened, visibleLine } from '../core/text/visible-text.ts';
import { withoutFloods } from '../core/text/floods.ts';

/** The default limit for one value, and the limit for all strings of the table together. */
const lengthMax = 160;
const lengthSumMax = 6_000_000;
/** How many elements from the end of a shortened list are still shown. */
const tailLength = 3;
/** Replaces every new string once the table is full. */
const omittedMarker = '… (in history.jsonl)';

export interface TextTable {
  /** Adds a string if it is new, and returns its index. The empty string has index 0. */
  readonly intern: (text: string) => number;
  readonly texts: readonly string[];
}

export function textTable(): TextTable {
  const texts = [''];
  const indexes = new Map([['', 0]]);
  let lengthSum = 0;
  const intern = (text: string): number => {
    const known = indexes.get(text);
    if (known !== undefined) return known;
    if (lengthSum + text.length > lengthSumMax && text !== omittedMarker)
      return intern(omittedMarker);
    lengthSum += text.length;
    indexes.set(text, texts.length);
    return texts.push(text) - 1;
  };
  return { intern, texts };
}

/**
 * A value as JSON on one line, shortened and with control characters made visible; empty for a
 * missing value.
 */
export function textOfValue(value: unknown, max = lengthMax): string {
  if (value === undefined) return '';
  // A long list is truncated before it is formatted, because the rest is not needed.
  const bounded = Array.isArray(value) && value.length > max ? value.slice(0, max) : value;
  const text = visibleLine(JSON.stringify(bounded));
  if (text.length <= max || !Array.isArray(value) || value.length <= tailLength)
    return shortened(text, max);
  // Show the end of a list too, without its opening bracket, because the newest elements are there.
  const tail = ` ${visibleLine(JSON.stringify(value.slice(-tailLength))).slice(1)}`;
  return tail.length > max / 2 ? shortened(text, max) : shortened(text, max - tail.length) + tail;
}

/** A name or a sentence on one line, shortened and with control characters made visible. */
export const textOfLine = (text: string, max = 1000): string =>
  shortened(visibleLine(withoutFloods(text)), max);

/** Formats a value for display: flat lists and objects as plain text, nested ones as JSON. */
export function textOfFact(value: unknown, max = 400): string {
  if (isScalar(value)) return textOfLine(String(value), max);
  if (typeof value !== 'object' || value === null) return textOfValue(value, max);
  const parts = Object.entries(value);
  if (!parts.every(([, each]) => isScalar(each))) return textOfValue(value, max);
  const words = parts.map(([name, each]) => (Array.isArray(value) ? each : `${name}: ${each}`));
  return textOfLine(words.join(', ') || 'none', max);
}

const isScalar = (value: unknown): boolean =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
