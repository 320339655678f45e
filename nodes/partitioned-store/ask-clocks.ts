/**
 * Reads other nodes' wall clocks, for the uncertain clock. It uses separate connections, because
 * nodes of the core accept no other messages from data nodes.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import type { Env } from '../sdk/env.ts';
import type { Connection } from '../sdk/network.ts';
import type { ClockReply, ClockRequest } from '../sdk/wire.ts';

/** A connection is replaced after this many requests without a reply: a cut link looks open. */
const unansweredMax = 10;

interface ClockConnection {
  readonly connection: Connection;
  unanswered: number;
}

/** Returns a function that asks a node for its clock. `receive` gets the replies. */
export function askClocks(
  env: Env,
  receive: (from: NodeId, reply: ClockReply) => void,
): (to: NodeId, askedMs: number) => void {
  const connections = new Map<NodeId, ClockConnection>();
  const dial = (to: NodeId): ClockConnection => {
    const peer: ClockConnection = {
      connection: env.network.connect(to, {
        opened: () => {},
        frame(frame) {
          if (frame.kind !== 'clock-answer') return;
          peer.unanswered = 0;
          receive(to, frame as ClockReply);
        },
        closed: () => connections.delete(to),
      }),
      unanswered: 0,
    };
    connections.set(to, peer);
    return peer;
  };
  return (to, askedMs) => {
    const peer = connections.get(to) ?? dial(to);
    const request: ClockRequest = { kind: 'clock', askedMs };
    peer.connection.send(request);
    if (++peer.unanswered < unansweredMax) return;
    peer.connection.close();
    connections.delete(to);
  };
}
