/**
 * Connections that carry frames in both directions. A frame is one JSON object.
 *
 * Frames arrive whole and in the order in which they were sent, or not at all. The sender does not
 * learn which: when a connection closes, any frame without a reply may or may not have
 * arrived.
 */
import type { NodeId } from '../../src/core/model/ids.ts';

/** A JSON object whose kind determines its other fields. */
export interface Frame {
  readonly kind: string;
}

export interface Connection {
  /** Returns false when nothing was sent: not yet open, closed, or the send buffer is full. */
  send(frame: Frame): boolean;
  /** Closes the connection. `closed` is not called at this end. */
  close(): void;
}

export interface ConnectionEvents {
  frame(frame: Frame): void;
  /** Called once: the other end closed the connection, it broke, or it could not be opened. */
  closed(why: string): void;
}

export interface DialEvents extends ConnectionEvents {
  /** Frames can be sent now. Only the peer's welcome proves that the peer accepted. */
  opened(): void;
}

export interface Network {
  /** Accepts connections from peers and clients at this node's address. */
  listen(accept: (connection: Connection) => ConnectionEvents): Promise<void>;
  /** Connects to a peer over the link from this node to it. */
  connect(to: NodeId, events: DialEvents): Connection;
}
