/**
 * narrow-link: links have little bandwidth, so that messages queue up; proved by how long a larger
 * probe takes.
 */
import { z } from 'zod';
import { logUniform } from '../src/core/random.ts';
import { degradedLinkNemesis } from './degraded-link.ts';

/** The range goes from less than heartbeats need to more than an idle cluster sends. */
const kilobytesPerSecMin = 1;
const kilobytesPerSecMax = 50;
/** How long the probe occupies the link. */
const transferMs = 100;

export const narrowLink = degradedLinkNemesis({
  family: 'narrow-link',
  description: `limits the bandwidth of links to ${kilobytesPerSecMin} to ${kilobytesPerSecMax} kB/s each way`,
  kind: 'limit',
  drawFault: (random) => ({
    kind: 'limit',
    kilobytesPerSec: Math.round(logUniform(random, kilobytesPerSecMin, kilobytesPerSecMax)),
  }),
  // kB/s times ms gives bytes: as many as the limited link carries in `transferMs`.
  bytesToShow: ({ kilobytesPerSec }) => kilobytesPerSec * transferMs,
  isAffected: (roundTripMs) => roundTripMs >= transferMs / 2,
  bytesToHeal: 0,

  fields: () => ({
    kind: z.literal('limit').describe('always this value'),
    kilobytesPerSec: z.number().positive().describe('the bandwidth each way'),
  }),
});
