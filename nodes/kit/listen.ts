/**
 * A node's listening port. It sends a welcome on every connection, and responds to probes and to
 * queries for its status or clock immediately. Any other first frame hands the connection to the
 * system.
 */
import type { NodeStatus } from '../../src/core/seams/system.ts';
import type { Env } from '../sdk/env.ts';
import type { Connection, ConnectionEvents, Frame } from '../sdk/network.ts';
import {
  probeReplyFrame,
  type ClockReply,
  type ClockRequest,
  type StatusReply,
  type Welcome,
} from '../sdk/wire.ts';

export interface ListenHandlers {
  status(): NodeStatus;
  /** Accepts a connection that began with this frame, or refuses it with undefined. */
  accept(connection: Connection, first: Frame): ConnectionEvents | undefined;
}

/**
 * Resolves when the node accepts connections. `incarnation` is the number of this start of the
 * node. The welcome includes it and the connection's number, which together identify the
 * connection.
 */
export async function listenOnNodePort(
  env: Env,
  incarnation: number,
  handlers: ListenHandlers,
): Promise<void> {
  let connections = 0;
  await env.network.listen((connection) => {
    connections++;
    const welcome: Welcome = {
      kind: 'welcome',
      node: env.node,
      incarnation,
      connection: connections,
    };
    connection.send(welcome);
    return handleConnection(env, handlers, connection);
  });
}

function handleConnection(
  env: Env,
  handlers: ListenHandlers,
  connection: Connection,
): ConnectionEvents {
  /** Set once the system has accepted the connection. It receives all further frames. */
  let handler: ConnectionEvents | undefined;
  return {
    frame(frame) {
      if (frame.kind === 'probe') connection.send(probeReplyFrame);
      else if (frame.kind === 'status') {
        const response: StatusReply = { kind: 'status-answer', status: handlers.status() };
        connection.send(response);
      } else if (frame.kind === 'clock') {
        const { askedMs } = frame as ClockRequest;
        const response: ClockReply = { kind: 'clock-answer', askedMs, wallMs: env.wallNow() };
        connection.send(response);
      } else if (handler === undefined) {
        handler = handlers.accept(connection, frame);
        if (handler === undefined) {
          env.log(`refused a connection that began with ${frame.kind}`);
          connection.close();
        }
      } else handler.frame(frame);
    },
    closed: (why) => handler?.closed(why),
  };
}
