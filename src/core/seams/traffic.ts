/** What a runtime has seen of the traffic between nodes. */
import type { NodeId } from '../model/ids.ts';

export type TransportProtocol = 'tcp' | 'udp';

/** `from` has opened a connection, or sent a datagram other than a reply, to a port of `to`. */
export interface SeenTraffic {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly protocol: TransportProtocol;
  /** 0 if the nodes have no ports, or `from` has used more ports than are recorded. */
  readonly port: number;
}
