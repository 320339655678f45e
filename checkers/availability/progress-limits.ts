/** How long a system may serve no client, by what it has promised. `outages.ts` judges that. */
import { fields } from '../../src/core/data/fields.ts';
import { usageError } from '../../src/core/errors.ts';

export interface ProgressLimits {
  /** While no fault is active. */
  readonly healedSeconds: number;
  /** While some nodes are away; absent unless the system promises to serve without them. */
  readonly failover?: {
    readonly seconds: number;
    /** How many may be away at once. */
    readonly awayMax: number;
    /** The nodes that may be away. Defaults to all. */
    readonly among?: readonly string[];
  };
  /** A client may need this long to give up on a node, and to try another. */
  readonly timeoutSeconds: number;
}

/** Reads the option `progress` of the checker. */
export function progressLimitsFrom(option: unknown): ProgressLimits {
  const { healedSeconds, timeoutSeconds, failover } = fields(option);
  const { seconds, awayMax, among = [] } = fields(failover);
  const numbers = [healedSeconds, timeoutSeconds, ...(failover ? [seconds, awayMax] : [])];
  if (Array.isArray(among) && numbers.every((each) => typeof each === 'number' && each >= 0))
    return option as ProgressLimits;
  throw usageError('the option progress of the checker availability is invalid', 'leave it out');
}
