/**
 * `failover`: a lost leader is replaced in time. `src/sweep/steps/failover.ts` times a single
 * failover, and the check `availability` watches the whole run.
 */
import { fields } from '../data/fields.ts';
import { namesIn } from '../faults/fault-aim.ts';
import type { Promises } from '../model/promises.ts';
import { hasAnyCheck } from './checks.ts';
import type { PromiseDefinition } from './definition.ts';
import { stopsProgress } from './progress.ts';
import { hasOnly, isBoolean } from './values.ts';

export const failover: PromiseDefinition<NonNullable<Promises['failover']>> = {
  what: 'When a leader is killed, paused or cut off, another node takes over in time',
  values: '`true` (within 90 s), `{ seconds: 30 }`, `false`',
  assumed:
    '`true` with the pattern `leader-and-followers` and three nodes; otherwise awaited, but not required',
  needs: 'at least three nodes, and a step that sees a leader replaced',
  untested: 'no step saw a leader replaced',

  expected: 'true, false or { seconds: 30 }',
  accepts: (value) => isBoolean(value) || hasOnly('seconds', value),
  samples: [true, { seconds: 4 }],
  disclaimer: false,

  // A new leader must accept a write, and `membership` only reads.
  isJudgedBy: (workload) => !hasAnyCheck(workload, 'members'),

  isBrokenBy: ({ finding: { type, details } }) =>
    type === 'leader-not-replaced' ||
    (type === 'lasting-outage' && namesIn(fields(details)['away']).length > 0),
  isDoubtedBy: stopsProgress,
  weakerFor: () => false,
};
