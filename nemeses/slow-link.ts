/**
 * slow-link: messages between hosts are delayed, each by a different time; proved by how long the
 * response to a probe takes.
 */
import { z } from 'zod';
import { logUniform } from '../src/core/random.ts';
import { degradedLinkNemesis } from './degraded-link.ts';

/**
 * The one-way latency ranges from that between cities to more than an election timeout allows.
 */
const latencyMsMin = 5;
const latencyMsMax = 400;
/** The maximum jitter, as a share of the latency. */
const jitterShareMax = 0.5;
/** Toxiproxy counts whole milliseconds, in each direction. */
const roundingMs = 2;

export const slowLink = degradedLinkNemesis({
  family: 'slow-link',
  description: `increases the latency of links by ${latencyMsMin} to ${latencyMsMax} ms each way, with jitter of up to half as much`,
  kind: 'delay',
  drawFault(random) {
    const latencyMs = Math.round(logUniform(random.fork('latency'), latencyMsMin, latencyMsMax));
    const jitterMs = Math.round(latencyMs * jitterShareMax * random.fork('jitter').fraction());
    return { kind: 'delay', latencyMs, jitterMs };
  },
  bytesToShow: () => 0,
  isAffected: (roundTripMs, { latencyMs, jitterMs }) =>
    roundTripMs >= 2 * (latencyMs - jitterMs) - roundingMs,
  bytesToHeal: 0,

  fields: () => ({
    kind: z.literal('delay').describe('always this value'),
    latencyMs: z.number().min(0).describe('the delay each way'),
    jitterMs: z.number().min(0).describe('how much the delay varies'),
  }),
  implied({ latencyMs }, drawn) {
    if (typeof latencyMs !== 'number') return {};
    const jitterShare = Number(drawn['jitterMs']) / Number(drawn['latencyMs']);
    return { jitterMs: Math.floor(latencyMs * jitterShare) };
  },
});
