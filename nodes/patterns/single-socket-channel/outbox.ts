/**
 * The messages of a stream that the receiver has not acknowledged, in order: they are sent again
 * after a reconnect.
 *
 * It is bounded. A message that does not fit is refused and never replaces another, so the stream
 * has no gap.
 */
export interface Outbox<Message> {
  /** Returns the message's number in the stream, from 1; undefined if the outbox is full. */
  push(message: Message): number | undefined;
  /**
   * Called when the receiver has every message up to this number. False if the stream cannot be
   * continued from there, because the next message is no longer kept or was never sent.
   */
  acknowledge(received: number): boolean;
  /** Every message that is still kept, with its number. */
  unacknowledged(): readonly { readonly number: number; readonly message: Message }[];
  /** Every message up to this number is acknowledged. */
  acknowledged(): number;
  size(): number;
}

export function outbox<Message>(sizeMax: number): Outbox<Message> {
  let kept: Message[] = [];
  let acknowledged = 0;
  return {
    push(message) {
      if (kept.length >= sizeMax) return undefined;
      kept.push(message);
      return acknowledged + kept.length;
    },
    acknowledge(received) {
      if (received < acknowledged || received > acknowledged + kept.length) return false;
      kept = kept.slice(received - acknowledged);
      acknowledged = received;
      return true;
    },
    unacknowledged: () =>
      kept.map((message, offset) => ({ number: acknowledged + offset + 1, message })),
    acknowledged: () => acknowledged,
    size: () => kept.length,
  };
}
