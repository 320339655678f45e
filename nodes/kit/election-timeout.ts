/** Computes how long a leader may be silent, at most, before another node starts an election. */

export interface ElectionTimeouts {
  readonly 'election-timeout-ms-min': number;
  readonly 'election-timeout-ms-max': number;
}

/**
 * The configured maximum. If it equals the minimum it is extended a little: nodes with equal
 * timeouts start elections at the same moment, and split the votes again and again.
 */
export const longestTimeoutMs = ({
  'election-timeout-ms-min': min,
  'election-timeout-ms-max': max,
}: ElectionTimeouts): number => (min === max ? Math.ceil(max * 1.25) : max);
