/**
 * A node's connections to all others. Its messages are useless when late, so nothing is buffered.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import { channelLimits } from '../kit/channel-limits.ts';
import type { GossipMessage } from '../patterns/gossip-dissemination/gossip-dissemination.ts';
import type { ProbeMessage } from '../patterns/gossip-dissemination/probing.ts';
import { singleSocketChannel } from '../patterns/single-socket-channel/single-socket-channel.ts';
import type { Env } from '../sdk/env.ts';

export type PeerMessage = GossipMessage | ProbeMessage;

/** Connects to all others; messages sent before that, or to a node that is down, are lost. */
export function connectPeers(env: Env, others: readonly NodeId[], incarnation: number) {
  const events = { opened: () => {}, lost: () => {} };
  const channels = new Map(
    others.map((to) => [
      to,
      singleSocketChannel<PeerMessage>(env, to, incarnation, channelLimits, events),
    ]),
  );
  return (to: NodeId, message: PeerMessage): void => void channels.get(to)?.datagram(message);
}
