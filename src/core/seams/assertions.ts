/**
 * The runtime's interface to the assertions and failpoints inside the nodes' code. A failpoint is a
 * named line at which dsp can make the program fail; it then fires.
 */
import type { AssertionReport, Firing } from '../model/assertions.ts';

export interface Assertions {
  /** Passes every report to the listener, including those that arrived before this call. */
  listen(listener: (report: AssertionReport) => void): void;
  /** Reports everything that the nodes have written. Returns where a line was damaged, if any. */
  flush(): string | undefined;
  /** Makes failpoints fire in all nodes that allow faults, also after their restarts. */
  activate(fault: ActiveFailpoints): void;
  /** How many have fired since the last `deactivate`. */
  firedCount(): number;
  /** Returns the firings since its last call: their number, and the first of them. */
  deactivate(): { readonly count: number; readonly listed: readonly Firing[] };
  /** Present where the nodes' files are on another host, so that the calls above lag behind. */
  readonly remote?: {
    /** Resolves when `activate` has taken effect, and all that nodes have written has arrived. */
    sync(): Promise<void>;
    /** Ends the fault and syncs. It must precede `deactivate`. */
    stopFailpoints(): Promise<void>;
  };
}

/** Has the same shape as `FailpointFault` in `src/assert/protocol.ts`. */
export interface ActiveFailpoints {
  /** The chance that a call of an active failpoint fires. */
  readonly share: number;
  readonly names: readonly string[] | 'all' | 'half';
  /** A random number that selects the active failpoints if `names` is `half`. */
  readonly draw: number;
}
