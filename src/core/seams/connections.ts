/**
 * The runtime's interface for faults of single connections: late messages and half-open
 * connections. Probes are never affected.
 */
import type { HostPair, NodeId } from '../model/ids.ts';
import type { LinkActivity } from './activity.ts';

/**
 * When a half-open connection is reset: as soon as its host is back, when its peer has also sent
 * something, or never.
 */
export type HalfOpenMode = 'reset' | 'stay' | 'silent';

export interface Connections {
  /**
   * Delays the next message from each `from` to its `to` by `delayMs`, and another one after an
   * equally long pause. Later messages on the same connection queue behind it.
   */
  delay(pairs: readonly HostPair[], delayMs: number): Promise<void>;
  /** How many messages were late since the last `stopDelaying`. */
  lateCount(): Promise<number>;
  stopDelaying(): Promise<LateTotals>;
  /**
   * Called before the node is killed. Its peers get no FIN or RST, and new connections get no
   * response. Resolves with the number of its connections.
   */
  vanish(node: NodeId, mode: HalfOpenMode): Promise<number>;
  /**
   * The hosts return without their connection state. Resolves with the number of connections that
   * stay half open.
   */
  reappear(): Promise<number>;
  /** How many messages nodes have sent to each other until now. */
  messageCount(): Promise<number>;
  /** The links that have had traffic. Their counts begin with the first call. */
  activity(): Promise<readonly LinkActivity[]>;
}

export interface LateTotals {
  readonly count: number;
  /** How long it takes until the last of them has arrived. */
  readonly pendingMs: number;
}
