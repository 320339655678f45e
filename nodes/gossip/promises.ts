/** The guarantees that `gossip` gives its clients, as options for the workloads that check them. */
import { readOptions } from './options.ts';

type OptionValues = Readonly<Record<string, string>>;

/**
 * The detection time allows for a dead node to be probed within a few rounds, then suspected,
 * considered dead, and reported to all nodes.
 */
export function promises(given: OptionValues): OptionValues {
  const { 'round-ms': roundMs, 'suspicion-rounds': suspicionRounds } = readOptions(given);
  return {
    // A node receives nothing while it is cut off.
    'stale-ms-max': 'unlimited',
    // A restarted node has its own writes, and receives all others again.
    guarantees: 'read-your-writes,monotonic-writes',
    'suspect-within-ms': String(roundMs * (suspicionRounds + 18)),
  };
}
