/**
 * A node's connection to each other member: a channel, and the requests that are forwarded over it.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import { channelLimits, receiverLimits } from '../kit/channel-limits.ts';
import { forwarder, type Forwarder } from '../kit/forwarding.ts';
import type { PeerChannel } from '../patterns/single-socket-channel/single-socket-channel.ts';
import {
  channelReceiver,
  type ChannelReceiver,
  type Deliver,
} from '../patterns/single-socket-channel/receiver.ts';
import {
  tracedConnections,
  tracedOrder,
} from '../patterns/single-socket-channel/traced-channel.ts';
import type { Member } from '../patterns/leader-and-followers/member.ts';
import { tracedPipeline } from '../patterns/request-pipeline/traced-pipeline.ts';
import type { Env } from '../sdk/env.ts';
import type { PeerMessage, StoreCall } from './messages.ts';
import type { Options } from './options.ts';
import type { Parts } from './parts.ts';
import { appendPipeline, forwardingLimits } from './tuning.ts';

export interface Peer {
  readonly channel: PeerChannel<PeerMessage>;
  readonly forwarder: Forwarder<StoreCall>;
}

export interface PeerSettings {
  readonly incarnation: number;
  readonly options: Options;
  readonly parts: Parts;
  /** Called for each new connection to the peer. */
  readonly connected: (to: NodeId) => unknown;
  /** Called when messages streamed to the peer may be lost. */
  readonly lost: (to: NodeId) => void;
}

export const connectPeers = (
  env: Env,
  others: readonly NodeId[],
  settings: PeerSettings,
): ReadonlyMap<NodeId, Peer> => new Map(others.map((to) => [to, connectPeer(env, to, settings)]));

function connectPeer(
  env: Env,
  to: NodeId,
  { incarnation, options, parts, connected, lost }: PeerSettings,
): Peer {
  const channel: PeerChannel<PeerMessage> = parts.singleSocketChannel(
    tracedConnections(env),
    to,
    incarnation,
    channelLimits,
    {
      opened() {
        peerForwarder.reconnected();
        connected(to);
      },
      lost: () => lost(to),
    },
  );
  const peerForwarder = forwarder<StoreCall>(env, parts, {
    peer: to,
    incarnation,
    ...forwardingLimits(options),
    send: (message) => channel.datagram(message),
  });
  return { channel, forwarder: peerForwarder };
}

/** Returns a function that creates a new leader's pipeline of appends to one follower. */
export const appendPipelines = (
  env: Env,
  parts: Parts,
  options: Options,
): Member<unknown>['pipelineTo'] => {
  const limits = appendPipeline(options);
  return (peer) => tracedPipeline(env, parts.requestPipeline, { peer, ...limits });
};

/** Receives messages of the other members, and traces whether appends arrive in order. */
export function receivePeers(env: Env, deliver: Deliver<PeerMessage>): ChannelReceiver {
  const appends = tracedOrder(env);
  return channelReceiver<PeerMessage>(env, receiverLimits, (from, message) => {
    // An append without entries repeats an earlier sequence number, so its order is not checked.
    if (message.kind === 'append' && message.entries.length > 0) appends.receive(from, message);
    // A snapshot chunk takes a number from the same sequence, so a gap after it is expected.
    else if (message.kind === 'snapshot-chunk') appends.interrupted(from);
    deliver(from, message);
  });
}
