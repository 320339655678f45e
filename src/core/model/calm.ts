/**
 * A system's performance bounds without faults, and the marks (history entries that are not
 * operations) that record the measurements.
 */
export interface CalmBounds {
  /** The longest time that an operation takes without any fault. */
  readonly responseMsMax?: number;
  /** The share of operations, 0 to 1, that end without a result or a refusal, without any fault. */
  readonly failureShareMax?: number;
  /** How many messages all nodes together send each other once no client sends requests. */
  readonly idleMessagesPerSecondMax?: number;
  /** How soon after the last write all nodes have the same data, without being read. */
  readonly agreeWithinSeconds?: number;
}

/** The bounds for the load. They are recorded as `calm` in the mark that begins the load. */
export interface CalmLoad extends Pick<CalmBounds, 'responseMsMax' | 'failureShareMax'> {
  /** The simulator's network or disks were slow or unreliable, so the bounds do not apply. */
  readonly isHarsh?: true;
}

/** The mark after the final reads, whose value is an `IdleTraffic`. */
export const idleTraffic = 'idle-traffic';

export interface IdleTraffic {
  /** The messages in the quietest second of the measurement. */
  readonly perSecond: number;
  /** How long the measurement took. */
  readonly seconds: number;
  /** The bound for `perSecond`. */
  readonly max: number;
}

/** The mark after the first round of final reads, whose value is a `FirstReads`. */
export const firstReadsDone = 'first-reads';

export interface FirstReads {
  /** How long the cluster was idle before these reads. */
  readonly afterSeconds: number;
  /** Whether lists with the same elements are equal; absent if that is unknown. */
  readonly anyOrder?: boolean;
}
