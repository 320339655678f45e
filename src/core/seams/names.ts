/** The faults of the nodes' host names and addresses, and what a runtime observes of their use. */
import type { NodeId } from '../model/ids.ts';

/**
 * How long a correct node may keep the result of a look-up, with a margin. The JVM caches an
 * address for 30 s, and gRPC waits as long between two look-ups of a name.
 */
export const nameCacheSecondsMax = 35;

/** All look-ups that `from` has made of the names of `to`. */
export interface NameLookUps {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly failures: number;
  /** Present if the latest look-up of a name has failed. */
  readonly failedMsAgo?: number;
}

export interface AddressChange {
  readonly oldAddress: string;
  readonly newAddress: string;
}

/** How the other nodes have dealt with the latest move of a node. */
export interface MoveProgress extends AddressChange {
  readonly node: NodeId;
  readonly ageSeconds: number;
  /** The nodes that have dialled its new address. */
  readonly following: readonly NodeId[];
  /** The nodes that have dialled only earlier addresses. */
  readonly stale: readonly NodeId[];
}

/** Every change is read back from all nodes before it resolves. */
export interface Names {
  lookUps(): Promise<readonly NameLookUps[]>;
  /** The names of a dead node stop resolving to it, until `restore` or its next start. */
  withdraw(node: NodeId): Promise<void>;
  restore(): Promise<void>;
  /** Gives a dead node another address, to which its names resolve. */
  move(node: NodeId): Promise<AddressChange>;
  moves(): Promise<readonly MoveProgress[]>;
  /**
   * Whether a moved node has been seen to listen at its first address, as one does whose start
   * script has saved `listenHost` in a file. If so, it gets that address back.
   */
  undoIfPinned(node: NodeId): Promise<boolean>;
}
