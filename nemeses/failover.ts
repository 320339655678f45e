/**
 * failover: imitates a database failover. Open connections behave as if their server had become a
 * read-only replica, while new connections work. Healing does not restore the old connections: the
 * service must replace them.
 */
import type { Nemesis } from '../src/core/seams/nemesis.ts';
import { faultCycle } from './cycle.ts';
import { dependencyOption, drawDependencies, injectErrors } from './injected-errors.ts';
import type { TargetedLinks } from './link-targets.ts';
import { linkAimFields } from './schema/common.ts';
import { asksForLeader } from './targets.ts';

const family = 'failover';

export const failover: Nemesis = {
  family,
  description:
    'makes the open connections to PostgreSQL, MySQL and Redis permanently read-only; new ones work',
  needs: ['links.errors'],
  isOnlyByName: true,
  apply: ({ value }, cluster) =>
    injectErrors(
      family,
      value as TargetedLinks,
      cluster,
      (links) => cluster.links.errors!.demote(links),
      'no connection to PostgreSQL, MySQL or Redis that was open when the fault began sent a write',
    ),
  async heal({ links }) {
    const errors = await links.errors!.injectedErrors(family);
    const kept = await links.errors!.keptConnection();
    return { outcome: 'installed', evidence: { errors, ...(kept && { kept }) } };
  },

  generator: (context) => faultCycle({ ...context, draw: drawDependencies(family, context) }),
  options: dependencyOption(family),
  asksForLeader: (options) => asksForLeader(family, options),
  schema: { variants: (names) => [linkAimFields(names)] },
};
