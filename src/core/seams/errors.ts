/** The runtime's interface for making a service's dependencies respond with errors. */
import type { Link } from '../model/ids.ts';

/** The nemeses that use this interface. */
export const errorFamilies = ['error-reply', 'failover'] as const;
export type ErrorFamily = (typeof errorFamilies)[number];

export const errorStatuses = [500, 503, 429] as const;
export const errorMoments = ['before', 'after'] as const;

export interface ErrorFault {
  /** The share of eligible requests that fail. */
  readonly share: number;
  /**
   * For HTTP: the statuses to send, and whether before or after the request takes effect. Both
   * default to all.
   */
  readonly statuses?: readonly (typeof errorStatuses)[number][];
  readonly moments?: readonly (typeof errorMoments)[number][];
}

/** A connection that a service kept writing to after a simulated failover made it read-only. */
export interface KeptConnection extends Link {
  /** From its first refused write to its last. */
  readonly seconds: number;
  readonly refusals: number;
}

export interface Errors {
  /** Replaces the active fault. An empty list of links ends it. */
  failRequests(links: readonly Link[], fault: ErrorFault): Promise<void>;
  /**
   * Simulates a failover: the connections that are open on these links refuse writes for as long as
   * they last.
   */
  demote(links: readonly Link[]): Promise<void>;
  /** The read-only connection that has been written to for the longest time in the run. */
  keptConnection(): Promise<KeptConnection | undefined>;
  /** Counts by error, such as `40P01` or `500 after`, since the family's last fault began. */
  injectedErrors(family: ErrorFamily): Promise<Readonly<Record<string, number>>>;
}
