/**
 * The runtime's interface for stalls: data that waits on its connection, chosen by what it means.
 * Nothing is lost or reordered, so to both ends a stall is only a slow network.
 */
import type { Link, NodeId } from '../model/ids.ts';

export interface LinkStalls {
  /** Holds back what the receivers of these links stream to their replicas. */
  stallReplication(links: readonly Link[]): Promise<void>;
  /** How many streams have data that waits. */
  stalledStreams(): Promise<number>;
  resumeReplication(): Promise<void>;
  /**
   * Holds one owner at a time of the leases that are taken over these links, until another owner
   * has had its lease. Leases that last longer than `leaseMsMax` are left alone. Only data
   * on the links `holdable` waits.
   */
  stallOwners(links: readonly Link[], leaseMsMax: number, holdable: readonly Link[]): Promise<void>;
  /** What has happened since the last `stallOwners`. */
  stalledOwners(): Promise<StalledOwners>;
  /** Holds the next write of a lock's holder that its peers do not send. */
  stallWrite(stall: WriteStall): Promise<void>;
  isWriteStalled(): Promise<boolean>;
  /** Whether the receiver had closed the connection when the last stalled write was let go. */
  wasWriteLost(): Promise<boolean>;
  /** Ends both kinds of stall. */
  resumeOwners(): Promise<void>;
}

export interface WriteStall {
  readonly holder: string;
  /** From the holder and from its peers. */
  readonly links: readonly Link[];
  /** The kinds of write that were held before pass now. */
  readonly isRepeated: boolean;
}

/** Stalls inside SQL replicas, which keep acknowledging changes, but do not apply them. */
export interface ReplayPauses {
  /**
   * Pauses the replica at the start of this link if its primary waits for replicas, and resolves to
   * whether it did. Rejects if that is needed, and fails.
   */
  pause(stream: Link): Promise<boolean>;
  /** Asks the replicas, because a restart ends a pause. */
  isAnyPaused(): Promise<boolean>;
  /** Resolves to the replicas that may still be paused. */
  resume(): Promise<NodeId[]>;
}

export interface StalledOwners {
  /** The leases that were granted. */
  readonly granted: number;
  /** The requests that were held while their sender had a lease. */
  readonly held: number;
  /** The leases that went to another owner while the first was held. */
  readonly takeovers: readonly Takeover[];
}

/** It has no key, because a key may contain a secret. The wire log shows the held request. */
export interface Takeover {
  /** The nodes of the two owners, which may be the same. */
  readonly owner: string;
  readonly successor: string;
  readonly leaseMs: number;
}
