/** Limits of the channels between the nodes of our systems. */
import type { ReceiverLimits } from '../patterns/single-socket-channel/receiver.ts';
import type { ChannelLimits } from '../patterns/single-socket-channel/single-socket-channel.ts';

/** A silent connection is closed after about an election timeout. */
export const channelLimits: ChannelLimits = {
  unacknowledgedMax: 1024,
  silenceMsMax: 1000,
  backoff: { delayMsMin: 20, delayMsMax: 320 },
};

const handshakesMs = 100;

/**
 * How long a peer may take to reconnect to a restarted node. It backs off twice: until its next
 * attempt, and again when it learns that the node has lost the stream.
 */
export const reconnectMsMax = 2 * channelLimits.backoff.delayMsMax + handshakesMs;

/** Frequent enough to keep a sender's buffer small, rare enough to cost nothing. */
export const receiverLimits: ReceiverLimits = { acknowledgeEvery: 32, acknowledgeAfterMs: 100 };
