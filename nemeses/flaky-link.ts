/**
 * flaky-link: connections break repeatedly, each in the middle of a message, and datagrams are
 * lost; proved by a probe that does not survive.
 *
 * A message without a response may or may not have arrived, so senders must retry it, and receivers
 * must recognise duplicates.
 */
import { z } from 'zod';
import { datagramLossShare } from '../src/core/faults/datagram-loss.ts';
import { logUniform } from '../src/core/random.ts';
import { degradedLinkNemesis } from './degraded-link.ts';

/**
 * The range of bytes after which a connection breaks: from a few messages to some seconds of
 * heartbeats.
 */
const afterBytesMin = 1000;
const afterBytesMax = 16_000;

/**
 * The shortest round trip at which a probe that got a response still counts as affected.
 *
 * The fault should break the probe's connection before the response arrives, so a quick response
 * shows that the fault is missing. But another fault may delay the break, so a slow response shows
 * nothing.
 */
const heldBackMs = 20;

const lossPercent = (afterBytes: number): number => Math.round(100 * datagramLossShare(afterBytes));

export const flakyLink = degradedLinkNemesis({
  family: 'flaky-link',
  description: `breaks every connection once it has carried ${afterBytesMin / 1000} to ${afterBytesMax / 1000} kB one way, and loses ${lossPercent(afterBytesMax)} to ${lossPercent(afterBytesMin)} % of datagrams`,
  kind: 'break',
  drawFault: (random) => ({
    kind: 'break',
    afterBytes: Math.round(logUniform(random, afterBytesMin, afterBytesMax)),
  }),
  bytesToShow: ({ afterBytes }) => afterBytes + 1,
  isAffected: (roundTripMs) => roundTripMs >= heldBackMs,
  bytesToHeal: afterBytesMax + 1,

  fields: () => ({
    kind: z.literal('break').describe('always this value'),
    afterBytes: z.number().min(0).describe('what a connection carries before it breaks'),
  }),
});
