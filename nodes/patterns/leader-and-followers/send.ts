/** Sends a message that may get lost, and adds the sender's generation. */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Member } from './member.ts';
import type { HeartbeatReply, Outdated, VoteReply, VoteRequest } from './messages.ts';

/** The message without its generation. */
export type MemberDatagram =
  | Omit<VoteRequest, 'generation'>
  | Omit<VoteReply, 'generation'>
  | Omit<HeartbeatReply, 'generation'>
  | Omit<Outdated, 'generation'>;

export function sendDatagram<Command>(
  member: Member<Command>,
  to: NodeId,
  message: MemberDatagram,
): void {
  member.send(to, { ...message, generation: member.generations.current }, 'datagram');
}
