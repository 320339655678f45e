/** Routes a node's incoming connections: from other members, from clients, or of other kinds. */
import type { NodeId } from '../../src/core/model/ids.ts';
import type { ChannelReceiver } from '../patterns/single-socket-channel/receiver.ts';
import type { ListenHandlers } from './listen.ts';
import { openConnections, type OpenConnections } from './open-connections.ts';
import { serveRequests, type ReadCall, type Serve } from './request-server.ts';
import type { ClientCall } from './requests.ts';

/** The handlers that a connection can be routed to. */
export interface ConnectionOwners<C extends ClientCall> {
  /** The other members of the cluster. */
  readonly others: readonly NodeId[];
  /** Takes the connections of members, which begin with a `hello` frame. */
  readonly receiver: ChannelReceiver;
  /** `readCall` parses and `serve` executes the requests on a client's connection. */
  readonly readCall: ReadCall<C>;
  readonly serve: Serve<C>;
  /** Accepts connections that are neither a member's nor a client's; refused if absent. */
  readonly acceptOther?: ListenHandlers['accept'];
}

export interface AcceptedConnections {
  readonly accept: ListenHandlers['accept'];
  /** The open connections that other members have made to this node. */
  readonly fromPeers: OpenConnections;
}

/** Routes each connection by its first frame, and counts those of members. */
export function acceptedConnections<C extends ClientCall>({
  others,
  receiver,
  readCall,
  serve,
  acceptOther,
}: ConnectionOwners<C>): AcceptedConnections {
  const fromPeers = openConnections();
  const isMember = (from: unknown): boolean => (others as readonly unknown[]).includes(from);
  return {
    fromPeers,
    accept(connection, first) {
      if (first.kind === 'request') return serveRequests(connection, first, readCall, serve);
      if (first.kind === 'hello' && 'from' in first && isMember(first.from))
        return fromPeers.admit(connection, (admitted) => receiver.admit(admitted, first));
      return acceptOther?.(connection, first);
    },
  };
}
