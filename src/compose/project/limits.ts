/** Limits for parsing a Compose project, in which a few lines can expand to any amount of data. */
import { type DspError, usageError } from '../../core/errors.ts';

const limits = {
  fileBytes: [1_000_000, 'bytes in a file'],
  depth: [100, 'levels of nesting'],
  aliases: [20_000, 'anchors and expanded aliases'],
  aliasedValues: [100_000, 'values from aliases'],
  valueLength: [1_000_000, 'characters in a value'],
  characters: [20_000_000, 'characters after expansion'],
  includes: [500, 'includes'],
  services: [500, 'enabled services'],
} as const;

type Limit = keyof typeof limits;

export function exceeded(limit: Limit): DspError {
  const [max, unit] = limits[limit];
  return usageError(`exceeds the limit of ${max.toLocaleString('en-US')} ${unit}`);
}

export function checkLimit(limit: Limit, amount: number): void {
  if (amount > limits[limit][0]) throw exceeded(limit);
}

/** Returns a function that adds up amounts, and throws when their sum exceeds the limit. */
export function counterFor(limit: Limit): (amount: number) => void {
  let sum = 0;
  return (amount) => checkLimit(limit, (sum += amount));
}
