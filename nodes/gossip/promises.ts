/** The guarantees that `gossip` gives its clients, as options for the workloads that check them. */
import { readOptions } from './options.ts';

type OptionValues = Readonly<Record<string, string>>;

/**
 * The rounds that detection may take besides the suspicion itself: a dead node must first be
 * probed, and its death must then be reported to all nodes.
 */
const probeAndSpreadRounds = 18;

/** Derives the workloads' options from the system's options. */
export function promises(given: OptionValues): OptionValues {
  const { 'round-ms': roundMs, 'suspicion-rounds': suspicionRounds } = readOptions(given);
  return {
    // Reads may be arbitrarily stale, because a node receives nothing while it is cut off.
    'stale-ms-max': 'unlimited',
    // Only these session guarantees hold: a restarted node still has its own writes, but has lost
    // those of other nodes until it receives them again.
    guarantees: 'read-your-writes,monotonic-writes',
    'suspect-within-ms': String(roundMs * (suspicionRounds + probeAndSpreadRounds)),
  };
}
