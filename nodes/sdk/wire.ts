/**
 * The frames that every node understands at its listening port, whatever its system.
 *
 * The node sends `welcome` as soon as it accepts a connection. Clients send nothing before it
 * arrives, so an operation that fails earlier definitely did not happen. `probe`, `status` and
 * `clock` get their replies immediately, ahead of any queue.
 */
import type { NodeStatus, ProbeScript } from '../../src/core/seams/system.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import { encodeFrame } from './frames.ts';

export interface Welcome {
  readonly kind: 'welcome';
  readonly node: NodeId;
  /** How often the node has started on its disk, including this start. */
  readonly incarnation: number;
  /** Numbers the connections of one incarnation; unique together with node and incarnation. */
  readonly connection: number;
}

export interface StatusReply {
  readonly kind: 'status-answer';
  readonly status: NodeStatus;
}

/** Asks a node for its host's date. */
export interface ClockRequest {
  readonly kind: 'clock';
  /** The sender's monotonic time, which identifies the request. */
  readonly askedMs: number;
}

export interface ClockReply {
  readonly kind: 'clock-answer';
  readonly askedMs: number;
  readonly wallMs: number;
}

export const probeFrame = { kind: 'probe' } as const;
export const probeReplyFrame = { kind: 'probe-answer' } as const;
export const statusFrame = { kind: 'status' } as const;

/** How to probe a link to one of our nodes. */
export const probeScript: ProbeScript = { greets: true, ask: encodeFrame(probeFrame) };
