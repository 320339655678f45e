/**
 * What the simulator knows about a run besides its history. It explains findings and server
 * errors. Times count from the run's origin.
 */
import type { Exchange } from './exchange.ts';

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

/**
 * How a call ended for its sender. `refused`: the connection was never opened. `closed`: the
 * receiver closed it. `abandoned`: the sender did. `open`: the run or the sender ended first.
 */
export type CallEnd = 'replied' | 'reset' | 'open' | DeprecatedCallEnd;

/** @deprecated Read the operation's error in the history. */
type DeprecatedCallEnd = 'refused' | 'closed' | 'abandoned';

/** A request or a refused connection, as its sender saw it. */
export interface SentCall {
  /** Not redacted. Its `arrivedNs` means nothing unless the call `hasArrived`. */
  readonly exchange: Exchange;
  readonly sentNs: number;
  readonly hasArrived: boolean;
  readonly end: CallEnd;
  readonly endedNs: number | undefined;
}

export interface SimulatedRecord {
  readonly injected?: BackgroundFaults | undefined;
}

/** The mark `{ areAllowed }`, with which a sweep suspends and resumes the random resets. */
export const randomResets = 'random-resets';
