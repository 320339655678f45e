/**
 * Turns a small value into a long string that verifies itself, so that a store writes records of
 * several sectors while the history stays small.
 *
 * The format is `dsp<length>x<the value's JSON in hex>x<filler>`. The filler is a hash of the key
 * and the header, so it does not repeat, and no part of another value can pass for it. Letters and
 * digits need no escaping in any protocol.
 */
import { createHash } from 'node:crypto';

type Plain = number | string;

/** More than a sector, and more than three pages. */
export const paddedBytes = { min: 600, max: 13_000 } as const;

/** Stands for a damaged value where only a number fits. No workload writes it. */
export const damagedNumber = -999_999_999;

const headerPattern = /^dsp(\d{3,5})x((?:[\da-f]{2})+)x/;

/** A value that does not fit into `length` characters stays as it is. */
export function padValue(key: string, value: Plain, length: number): Plain {
  const header = `dsp${length}x${Buffer.from(JSON.stringify(value)).toString('hex')}x`;
  if (header.length >= length) return value;
  const hash = createHash('shake256', { outputLength: length }).update(header + key);
  // Replacing three strings takes half as long as one regular expression.
  const filler = hash.digest('base64').replaceAll('+', '').replaceAll('/', '').replaceAll('=', '');
  return (header + filler).slice(0, length);
}

/** The value in a padded string, or a short description of what is wrong with the string. */
export function unpadValue(
  key: string,
  stored: string,
): { readonly value: Plain } | { readonly damage: string } {
  const header = headerOf(stored);
  if (header === undefined) return { damage: `${stored.length} damaged bytes` };
  const { value, length } = header;
  const written = String(padValue(key, value, length));
  if (stored === written) return { value };
  let offset = 0;
  while (stored[offset] === written[offset]) offset += 1;
  const change = stored[offset] === '\0' ? 'zeroed' : 'changed';
  const what = offset === stored.length ? 'cut' : change;
  return { damage: `${value}, ${what} at byte ${offset} of ${length}` };
}

function headerOf(stored: string): { value: Plain; length: number } | undefined {
  const [, length, hex = ''] = headerPattern.exec(stored) ?? [];
  try {
    const value = JSON.parse(Buffer.from(hex, 'hex').toString()) as Plain;
    return { value, length: Number(length) };
  } catch {
    return undefined;
  }
}

/** Whether the string is a padded value or what is left of one, with or without JSON's quotes. */
export const looksPadded = (stored: string): boolean =>
  /^"?dsp\d+x|[\dA-Za-z]{256}/.test(stored) || stored.includes('\0'.repeat(16));

/** Reads a number that was stored as its digits, or padded. */
export function storedNumber(key: string, stored: string): number {
  if (!looksPadded(stored)) return Number(stored);
  const result = unpadValue(key, stored.replaceAll(/^"|"$/g, ''));
  return 'value' in result ? Number(result.value) : damagedNumber;
}

/** Like `JSON.parse`, but returns a damaged padded value: a failed read would hide the damage. */
export function parseStoredJson(stored: string): unknown {
  try {
    return JSON.parse(stored);
  } catch (error) {
    if (looksPadded(stored)) return stored.replaceAll(/^"|"$/g, '');
    throw error;
  }
}
