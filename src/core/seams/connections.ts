/** The part of the runtime seam that acts on single connections. Probes are never affected. */
import type { HostPair, NodeId } from '../model/ids.ts';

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
  vanish(node: NodeId, staysHalfOpen: boolean): Promise<number>;
  /**
   * The hosts return without their connection state. Each old connection is reset now or, if it
   * stays half open, when the peer next sends. Resolves with the number that stay half open.
   */
  reappear(): Promise<number>;
  /** How many messages nodes have sent to each other until now. */
  messageCount(): Promise<number>;
}

export interface LateTotals {
  readonly count: number;
  /** How long it takes until the last of them has arrived. */
  readonly pendingMs: number;
}
