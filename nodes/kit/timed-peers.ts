/**
 * Messages between all members of a system with a logical clock: each carries its sender's time,
 * and is delivered once the receiver's clock has passed that time.
 *
 * A node is also its own peer: messages to itself are delivered in the same way. A message may get
 * lost, and none is delivered before an earlier one from the same node.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import type { LamportClock } from '../patterns/lamport-clock/lamport-clock.ts';
import {
  channelReceiver,
  type ChannelReceiver,
} from '../patterns/single-socket-channel/receiver.ts';
import { singleSocketChannel } from '../patterns/single-socket-channel/single-socket-channel.ts';
import type { Env } from '../sdk/env.ts';
import { channelLimits, receiverLimits } from './channel-limits.ts';

export interface TimedPeers<Message> {
  /** False if nothing was sent. */
  readonly send: (to: NodeId, message: Message) => boolean;
  /** Accepts connections of other members. */
  readonly receiver: ChannelReceiver;
}

export interface TimedPeersOptions<Message> {
  /** All members but this one. */
  readonly others: readonly NodeId[];
  readonly incarnation: number;
  readonly clock: LamportClock;
  readonly receive: (from: NodeId, message: Message) => void;
  /** Called when the clock's disk has failed. */
  readonly failed: (error: unknown) => void;
}

interface Timed<Message> {
  readonly time: number;
  readonly message: Message;
}

export function timedPeers<Message>(
  env: Env,
  { others, incarnation, clock, receive, failed }: TimedPeersOptions<Message>,
): TimedPeers<Message> {
  const receiveTimed = (from: NodeId, { time, message }: Timed<Message>): void =>
    void clock.receive(time).then(() => receive(from, message), failed);
  const open = (to: NodeId) =>
    singleSocketChannel<Timed<Message>>(env, to, incarnation, channelLimits, {
      opened: () => {},
      lost: () => {},
    });
  const channels = new Map(others.map((to) => [to, open(to)]));
  return {
    send(to, message) {
      const timed = { time: clock.now, message };
      if (to !== env.node) return channels.get(to)!.datagram(timed);
      receiveTimed(to, timed);
      return true;
    },
    receiver: channelReceiver(env, receiverLimits, receiveTimed),
  };
}
