/**
 * A node's view of the network: the addresses that its configuration expects, instead of those
 * that the run has. The translation happens inside the node's own namespace. So links and faults
 * know only the run's addresses, the host gets no route, and two runs can expect the same subnet.
 */
import type { TransportProtocol } from '../../../core/seams/traffic.ts';

export const localhostAddress = '127.0.0.1';

export interface NetworkView {
  /** The node's address in the run's network. */
  readonly address: string;
  /** The address that the node has instead, as far as it can tell. */
  readonly fixedAddress: string | undefined;
  /** For each address that the node may dial, the one in the run's network. */
  readonly destinations: readonly Translation[];
  /** The addresses that the node must not dial, because no fault would affect the connection. */
  readonly unlinked?: readonly string[];
  /** For each source address in the run's network, the one that the node sees. */
  readonly sources: readonly Translation[];
  /**
   * For a proxy that has one source address for all senders: further addresses of the node, each
   * with the source that connections to it appear to have.
   */
  readonly entrances: readonly Translation[];
  /** The addresses and subnets whose TCP connections appear to come from localhost. */
  readonly localSenders: readonly string[];
  /** Present if the node shares `localhost` with others. Lists their ports. */
  readonly localhostPorts: readonly LocalhostPort[] | undefined;
}

export interface Translation {
  readonly from: string;
  readonly to: string;
}

export interface LocalhostPort {
  readonly protocol: TransportProtocol;
  readonly port: number;
  /** The address in the run's network that leads to the port's node. */
  readonly to: string;
}

/** Whether the node sees the run's network as it is. */
export const isPlainView = (view: NetworkView): boolean =>
  view.fixedAddress === undefined &&
  view.localhostPorts === undefined &&
  [view.destinations, view.sources, view.entrances, view.localSenders].flat().length === 0;
