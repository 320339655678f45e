/** A check of some roles' nodes, which must pass before the service may use them. */
import type { NodeId } from '../model/ids.ts';
import type { Address } from './node.ts';

export interface StartGuard {
  /** These roles start first, with the roles that they depend on and the other databases. */
  readonly roles: readonly string[];
  /** Rejects if the run must end. `at-start` is right after the node first became ready. */
  check(node: GuardedNode, when: 'at-start' | 'after-set-up'): Promise<void>;
}

export interface GuardedNode {
  readonly node: NodeId;
  /** Its direct address, not a proxy's. */
  readonly address: Address;
  /** Undefined where the node can write only to the run's storage. */
  readonly foreignPath: ForeignPath | undefined;
}

/** Takes absolute paths as a node sees them, and names the first that is not the run's storage. */
export type ForeignPath = (paths: readonly string[]) => string | undefined;
