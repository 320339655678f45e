/** The keys and values that our stores accept. */
import type { Value } from '../../src/core/seams/system.ts';

/**
 * The longest keys and values that the stores accept. They are chosen so that a batch of 64
 * requests fits into one network frame, even if JSON escapes every character.
 */
export const keyLengthMax = 1024;
export const valueLengthMax = 4096;

export const isValue = (value: unknown): value is Value =>
  value === null ||
  typeof value === 'number' ||
  (typeof value === 'string' && value.length <= valueLengthMax);
