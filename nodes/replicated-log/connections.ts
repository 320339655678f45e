/** Connections to a node of the store: from other members, from clients, and for watches. */
import type { NodeId } from '../../src/core/model/ids.ts';
import { acceptedConnections } from '../kit/accepted-connections.ts';
import { openConnections } from '../kit/open-connections.ts';
import type { Serve } from '../kit/request-server.ts';
import type { ChannelReceiver } from '../patterns/single-socket-channel/receiver.ts';
import { serveWatch } from '../patterns/state-watch/serve-watch.ts';
import type { StateWatch } from '../patterns/state-watch/state-watch.ts';
import type { StoreCall, SuspectedNodes } from './messages.ts';
import { readCall } from './read-call.ts';

export interface StoreConnections {
  readonly others: readonly NodeId[];
  readonly receiver: ChannelReceiver;
  readonly serve: Serve<StoreCall | SuspectedNodes>;
  readonly stateWatch: StateWatch;
}

/** Routes each connection by its first frame, and counts the open ones. */
export function storeConnections({ others, receiver, serve, stateWatch }: StoreConnections) {
  const watching = openConnections();
  const accepted = acceptedConnections<StoreCall | SuspectedNodes>({
    others,
    receiver,
    readCall,
    serve,
    acceptOther: (connection, first) =>
      watching.admit(connection, (admitted) => serveWatch(admitted, first, stateWatch)),
  });
  return { ...accepted, watching };
}
