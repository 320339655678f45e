/**
 * The option `stale-ms-max` of several workloads: how old reads may be, as guaranteed by the system
 * or set by the user.
 */
import { usageError } from '../src/core/errors.ts';

/**
 * Returns infinity for `unlimited`, where only reads after the run has settled must see everything.
 * Throws a usage error for anything else that is not a number.
 */
export function staleMsMaxOf({
  'stale-ms-max': given = '0',
}: Readonly<Record<string, string>>): number {
  if (given === 'unlimited') return Infinity;
  const staleMsMax = Number(given);
  if (given.trim() !== '' && staleMsMax >= 0 && Number.isFinite(staleMsMax)) return staleMsMax;
  throw usageError(
    `--option stale-ms-max is "${given}", neither a number of milliseconds nor unlimited`,
    'unlimited',
  );
}
