/**
 * The maintenance of a built-in system: what an operator does to a running cluster, such as a
 * compaction. Each task becomes a nemesis of its name (`nemeses/maintenance.ts`).
 */
import type { NodeId } from '../model/ids.ts';
import type { Address } from './node.ts';

export interface MaintenanceTask {
  readonly description: string;
  readonly target: 'one' | 'leader' | 'follower';
  /** It needs at least this many nodes [1]. */
  readonly nodesMin?: number;
  /** It starts its target again without its data. */
  readonly replacesNode?: true;
  /** Resolves with what the nodes reported, as evidence that the task was done. */
  perform(context: MaintenanceContext): Promise<object>;
}

export interface MaintenanceContext {
  readonly node: NodeId;
  /** The other nodes, with the leader first. */
  readonly others: readonly NodeId[];
  /** Where the controller reaches a node, without a link. */
  readonly addressOf: (node: NodeId) => Address;
  /** Kills `node`. Healing starts it again if the task does not. */
  readonly kill: () => Promise<void>;
  /** Starts `node` on an empty disk, and resolves when it is ready. */
  readonly startEmpty: () => Promise<void>;
  /** Repeats `attempt` until it succeeds. Throws its last error at the time limit. */
  readonly retry: <Result>(attempt: () => Promise<Result>) => Promise<Result>;
  /** Aborts at the time limit. */
  readonly signal: AbortSignal;
}
