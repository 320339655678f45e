/** Parses numbers in flags that are not settings. */
import { usageError } from '../core/errors.ts';
import { parseShard, type Shard } from '../core/model/shard.ts';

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
  const shard = parseShard(text);
  if (shard !== undefined) return shard;
  throw usageError(`--shard is ${text}; it must be i/n, with i from 1 to n`, 'for example 1/4');
}
