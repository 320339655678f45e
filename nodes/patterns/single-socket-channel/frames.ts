/**
 * The frames between the two ends of a channel.
 *
 * After the node's welcome the sender sends `hello` with the id of its stream. The receiver sends
 * `resume` with the number of messages it has of that stream, and the sender continues from there.
 * Datagrams have no number.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';

export interface Hello {
  readonly kind: 'hello';
  readonly from: NodeId;
  /** Never reused: a sender that cannot resume a stream starts another. */
  readonly stream: string;
}

export interface Resume {
  readonly kind: 'resume';
  /** How many messages of the stream the receiver has. */
  readonly received: number;
}

export interface Streamed<Message> {
  readonly kind: 'streamed';
  /** The message's position in the stream, from 1. */
  readonly number: number;
  readonly message: Message;
}

export interface DatagramFrame<Message> {
  readonly kind: 'datagram';
  readonly message: Message;
}

export interface AckFrame {
  readonly kind: 'received';
  readonly received: number;
}

export type ToSender = Resume | AckFrame;
export type ToReceiver<Message> = Hello | Streamed<Message> | DatagramFrame<Message>;
