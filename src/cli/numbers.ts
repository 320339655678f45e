/** Parses numbers in flags that are not settings. */
import type { Shard } from '../campaign/campaign.ts';
import { usageError } from '../core/errors.ts';

/** Throws a usage error that names the flag and the nearest valid value. */
export function wholeNumberFlag(
  flag: string,
  text: string,
  min: number,
  max: number,
  example = min,
): number {
  const number = Number(text);
  if (/^\d+$/.test(text) && number >= min && number <= max) return number;
  const nearest = Math.min(max, Math.max(min, Math.round(number)));
  throw usageError(
    `${flag} is ${text}; it must be a whole number from ${min} to ${max}`,
    Number.isNaN(nearest) ? `for example ${example}` : `the nearest valid value is ${nearest}`,
  );
}

const positiveMax = 1_000_000;

/** Parses a number above 0; throws a usage error that names the flag. */
export function positiveNumber(flag: string, text: string, { whole }: { whole: boolean }): number {
  const number = Number(text);
  if (number > 0 && number <= positiveMax && (!whole || Number.isInteger(number))) return number;
  throw usageError(
    `${flag} is ${text}; it must be a ${whole ? 'whole number' : 'number'} above 0`,
    number > positiveMax ? `the nearest valid value is ${positiveMax}` : 'for example 10',
  );
}

export function shardFrom(text: string | undefined): Shard | undefined {
  if (text === undefined) return undefined;
  const [, index, of] = /^(\d{1,5})\/(\d{1,5})$/.exec(text)?.map(Number) ?? [];
  if (index !== undefined && of !== undefined && index >= 1 && index <= of) return { index, of };
  throw usageError(`--shard is ${text}; it must be i/n, with i from 1 to n`, 'for example 1/4');
}
