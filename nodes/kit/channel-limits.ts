/**
 * Limits of the channels between the nodes of dsp's demo systems. A channel is one node's
 * connection to a peer: it delivers a stream of messages in order, and reconnects by itself.
 */
import type { ReceiverLimits } from '../patterns/single-socket-channel/receiver.ts';
import type { ChannelLimits } from '../patterns/single-socket-channel/single-socket-channel.ts';

/**
 * The sender's limits. It closes a connection on which an expected reply has not come for
 * `silenceMsMax`, which is about an election timeout.
 */
export const channelLimits: ChannelLimits = {
  unacknowledgedMax: 1024,
  silenceMsMax: 1000,
  backoff: { delayMsMin: 20, delayMsMax: 320 },
};

/** Time allowed for opening the connections and exchanging their first frames. */
const handshakesMs = 100;

/**
 * How long a peer may take to reconnect to a restarted node. It backs off twice: until its next
 * attempt, and again when it learns that the node has lost the stream.
 */
export const reconnectMsMax = 2 * channelLimits.backoff.delayMsMax + handshakesMs;

/**
 * How often a receiver acknowledges messages. The sender keeps each message until then, so this is
 * frequent enough to keep its buffer small, and rare enough to cost little.
 */
export const receiverLimits: ReceiverLimits = { acknowledgeEvery: 32, acknowledgeAfterMs: 100 };
