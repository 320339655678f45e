/**
 * The UDP side of real links. `Links.install` applies each fault to datagrams too, and a nemesis
 * verifies that through this interface.
 */
import type { HostPair } from '../model/ids.ts';

export interface DatagramLinks {
  /** Starts what the run's faults will need. On a busy host, that could outlast the first one. */
  prepare(): Promise<void>;
  /** Looks at what the nodes send. `carries` and `blindSpot` report the state at the last call. */
  refresh(): Promise<void>;
  /** Whether datagrams are known to pass through dsp in this direction, which can be probed. */
  carries(pair: HostPair): boolean;
  /** Sends one datagram. Resolves with its transit time in ms, or undefined if it is lost. */
  probe(pair: HostPair, timeoutMs: number, bytesMin: number): Promise<number | undefined>;
  /** Why such a fault may miss datagrams in this direction; undefined if it reaches them all. */
  blindSpot(pair: HostPair, fault: 'cut' | 'degradation'): string | undefined;
}
