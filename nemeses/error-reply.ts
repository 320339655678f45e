/**
 * error-reply: dependencies fail some requests, over connections that work. An HTTP server responds
 * with 500, 503 or 429, and may have done the work. A database reports a deadlock or a
 * serialization failure, and the transaction is lost.
 */
import { z } from 'zod';
import { usageError } from '../src/core/errors.ts';
import type { Random } from '../src/core/random.ts';
import { type ErrorFault, errorMoments, errorStatuses } from '../src/core/seams/errors.ts';
import type { Nemesis } from '../src/core/seams/nemesis.ts';
import { faultCycle } from './cycle.ts';
import { dependencyOption, drawDependencies, injectErrors } from './injected-errors.ts';
import type { TargetedLinks } from './link-targets.ts';
import { choice } from './options.ts';
import { linkAimFields, shareField } from './schema/common.ts';
import { asksForLeader } from './targets.ts';

const family = 'error-reply';
const percentMin = 10;
const percentMax = 30;

export const errorReply: Nemesis = {
  family,
  description: `fails ${percentMin} to ${percentMax} % of the requests to dependencies: HTTP 500, 503 or 429, a deadlock or a serialization failure`,
  needs: ['links.errors'],
  isOnlyByName: true,
  apply({ value }, cluster) {
    const drawn = value as ErrorFault & TargetedLinks;
    return injectErrors(
      family,
      drawn,
      cluster,
      (links) => cluster.links.errors!.failRequests(links, drawn),
      'its links carried few or no HTTP requests, or SQL statements that could deadlock',
    );
  },
  async heal({ links: { errors } }) {
    await errors!.failRequests([], { share: 0 });
    return { outcome: 'installed', evidence: { errors: await errors!.injectedErrors(family) } };
  },

  generator(context) {
    const { random, stability, options } = context;
    const drawTarget = drawDependencies(family, context);
    const named = choice(options, `${family}.status`, errorStatuses.map(String));
    const statuses = errorStatuses.filter((status) => named.includes(String(status)));
    const moments = choice(options, `${family}.when`, errorMoments);
    if (!moments.includes('before') && statuses.every((status) => status === 429))
      throw usageError(`option ${family}.when: 429 never comes after the work`, 'before');
    const draw = (drawn: Random): ErrorFault & TargetedLinks => ({
      share: drawn.fork('share').integer(percentMin, percentMax) / 100,
      statuses,
      moments,
      ...drawTarget(drawn),
    });
    return faultCycle({ random, stability, draw });
  },
  options: {
    ...dependencyOption(family),
    [`${family}.status`]: `the HTTP statuses to draw from: ${errorStatuses.join(', ')}`,
    [`${family}.when`]: 'when an HTTP dependency fails: before, after (it has done the work)',
  },
  asksForLeader: (options) => asksForLeader(family, options),
  schema: {
    variants: (names) => [
      {
        ...linkAimFields(names),
        share: shareField('the share of requests that fail'),
        statuses: z.array(z.literal(errorStatuses)).min(1).optional().describe('the HTTP statuses'),
        moments: z
          .array(z.enum(errorMoments))
          .min(1)
          .optional()
          .describe('whether an HTTP request fails before or after its work'),
      },
    ],
  },
};
