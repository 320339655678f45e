/** `catchUp`: a replica goes on applying. `src/sweep/cluster/stuck-replicas.ts` judges it. */
import type { PromiseDefinition } from './definition.ts';
import { stopsProgress } from './progress.ts';
import { isBoolean } from './values.ts';

export const catchUp: PromiseDefinition<boolean> = {
  what: 'A lagging replica keeps applying entries until it has caught up',
  values: '`true`, `false`',
  assumed: '`true` with the pattern `high-water-mark`',
  needs: 'a `status` that returns `state.index` or `highWaterMark`',
  untested: 'no status gave state.index or highWaterMark after a fault',

  expected: 'true or false',
  accepts: isBoolean,
  samples: [true],
  disclaimer: false,

  hardestCases: (isPromised) => (isPromised ? [['long-tail+pause+victim-leads']] : []),

  isBrokenBy: ({ finding }) => ['replica-stuck', 'snapshot-loop'].includes(finding.type),
  isDoubtedBy: stopsProgress,
  weakerFor: () => false,
};
