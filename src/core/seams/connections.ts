/** The part of the runtime seam that acts on single connections. Probes are never affected. */
import type { HostPair, NodeId } from '../model/ids.ts';

export interface Connections {
  /**
   * From now on the next message from each `from` to its `to` arrives this late, and another one
   * after as long again without any. What follows it on its connection waits behind it.
   */
  delay(pairs: readonly HostPair[], delayMs: number): Promise<void>;
  /** How many messages were late since the last `stopDelaying`. */
  lateCount(): Promise<number>;
  stopDelaying(): Promise<LateTotals>;
  /**
   * Called before the node is killed. The other ends of its connections get no sign of their end,
   * and new connections no answer. Resolves with the number of its connections.
   */
  vanish(node: NodeId, staysHalfOpen: boolean): Promise<number>;
  /**
   * The hosts are back, and know nothing of their old connections: each is reset as soon as the
   * other end has sent anything, or now unless it stays half open. Resolves with how many do.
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
