/**
 * The option `stale-ms-max` of several workloads: how old reads may be, as guaranteed by the system
 * or set by the user.
 */
import { usageError } from '../src/core/errors.ts';
import type { Reads } from '../src/core/model/promises.ts';
import { readsOfOption } from '../src/core/promises/reads.ts';

/** Throws a usage error for an invalid value. */
export function promisedReads({
  'stale-ms-max': given = '0',
}: Readonly<Record<string, string>>): Reads {
  const reads = readsOfOption(given);
  if (reads !== undefined) return reads;
  throw usageError(
    `--option stale-ms-max is "${given}", neither a number of milliseconds nor unlimited`,
    'unlimited',
  );
}
