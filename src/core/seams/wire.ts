/**
 * The runtime's interface for recording and delaying the exchanges (requests with their replies) on
 * the links of a real cluster.
 */
import type { Writable } from '../data/writable.ts';
import type { Exchange, UnreadLink } from '../model/exchange.ts';

export interface Wire {
  /** Starts or ends the recording. Its end also records the exchanges that are open. */
  record(isOn: boolean): Promise<void>;
  /** Delays this share of the writes and statements in transactions, each for up to `msMax`. */
  hold(share: number, msMax: number): Promise<void>;
  /** What was recorded since the last call. It is not redacted. */
  take(): Promise<WireBatch>;
  /**
   * Rejects with a usage error if a client refuses the TLS of a link that dsp decrypts. `cause` is
   * an error that this may explain.
   */
  requireDecrypted(cause?: unknown): Promise<void>;
}

export interface WireBatch {
  readonly exchanges: readonly Writable<Exchange>[];
  readonly unread: readonly UnreadLink[];
  /** Add this to their times to get those of the cluster's clock. */
  readonly offsetNs: number;
}
