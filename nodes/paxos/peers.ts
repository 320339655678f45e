/**
 * A node's connection to each other member: a channel, and the requests that are forwarded over it.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import { channelLimits } from '../kit/channel-limits.ts';
import { forwarder, type Forwarder, type ForwardingMessage } from '../kit/forwarding.ts';
import type { PaxosMessage } from '../patterns/paxos/messages.ts';
import { requestBatch } from '../patterns/request-batch/request-batch.ts';
import { requestPipeline } from '../patterns/request-pipeline/request-pipeline.ts';
import {
  singleSocketChannel,
  type PeerChannel,
} from '../patterns/single-socket-channel/single-socket-channel.ts';
import type { Env } from '../sdk/env.ts';
import type { Command, RegisterCall } from './registers.ts';

export type PeerMessage = PaxosMessage<Command> | ForwardingMessage<RegisterCall>;

export interface Peer {
  readonly channel: PeerChannel<PeerMessage>;
  readonly forwarder: Forwarder<RegisterCall>;
}

export interface PeerSettings {
  readonly incarnation: number;
  /** How long forwarded requests wait for a reply. */
  readonly replyMsMax: number;
  /** Called for each new connection to the peer. */
  readonly connected: (to: NodeId) => void;
}

/** Opens a channel to each of them; it reconnects until the node exits. */
export const connectPeers = (
  env: Env,
  others: readonly NodeId[],
  settings: PeerSettings,
): ReadonlyMap<NodeId, Peer> => new Map(others.map((to) => [to, connectPeer(env, to, settings)]));

function connectPeer(
  env: Env,
  peer: NodeId,
  { incarnation, replyMsMax, connected }: PeerSettings,
): Peer {
  const channel = singleSocketChannel<PeerMessage>(env, peer, incarnation, channelLimits, {
    opened() {
      peerForwarder.reconnected();
      connected(peer);
    },
    lost: () => {},
  });
  const peerForwarder = forwarder<RegisterCall>(
    env,
    { requestBatch, requestPipeline },
    {
      peer,
      incarnation,
      batch: { itemsMax: 64, lingerMs: 0 },
      pipeline: { inFlightMax: 16, replyMsMax },
      send: (message) => channel.datagram(message),
    },
  );
  return { channel, forwarder: peerForwarder };
}
