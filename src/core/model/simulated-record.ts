/**
 * What the simulator knows about a run besides its history. It explains findings and server
 * errors. Times count from the run's origin.
 */

/** The background faults that the simulator injects without a nemesis. */
export interface BackgroundFaults {
  /** The share of all messages that took up to ten times as long. */
  readonly slowShare: number;
  /** In the order of time. */
  readonly resets: readonly InjectedReset[];
}

export interface InjectedReset {
  readonly atNs: number;
  /** The host that had opened the connection. */
  readonly from: string;
  readonly to: string;
  /** A request that had arrived, and whose reply had not. */
  readonly unanswered?: string;
}

/** The limits of a simulated network without a fault. They are fields of the mark `set-up`. */
export interface NetworkLimits {
  readonly latencyMsMax: number;
  /** Some frames take up to ten times as long. */
  readonly hasSlowFrames: boolean;
  readonly hasRandomResets: boolean;
}

export interface SimulatedRecord {
  readonly injected?: BackgroundFaults | undefined;
}

/** The mark `{ areAllowed }`, with which a sweep suspends and resumes the random resets. */
export const randomResets = 'random-resets';
