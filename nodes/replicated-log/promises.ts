/**
 * The guarantees that `replicated-log` gives its clients, as options for the workloads that check
 * them. Some take longer with longer timeouts.
 */
import { readOptions } from './options.ts';
import { peerTimeoutMsMin } from './peer-watch.ts';

type OptionValues = Readonly<Record<string, string>>;

export function promises(given: OptionValues): OptionValues {
  const options = readOptions(given);
  const { reads, 'peer-timeout-ms': timeoutMs, 'read-stale-ms-max': staleMs } = options;
  return {
    // A lock is a lease that its holder's session keeps alive.
    'ends-with': 'session',
    'suspect-within-ms': String(Math.max(2000, 2 * timeoutMs)),
    'suspect-after-ms': String(peerTimeoutMsMin(options)),
    'alive-every-ms': String(options['peer-heartbeat-ms']),
    ...(reads === 'follower'
      ? { 'stale-ms-max': staleMs === 0 ? 'unlimited' : String(staleMs) }
      : {}),
  };
}

/** The maximum time without any reply: ten elections. */
export const stallSecondsMax = (given: OptionValues): number =>
  Math.max(10, (10 * readOptions(given)['election-timeout-ms-max']) / 1000);
