/** What the promises of progress share. */
import type { JudgingWorkload, PlacedViolation } from './definition.ts';

export const hasAnyCheck = ({ checks }: JudgingWorkload, ...checkers: string[]): boolean =>
  checks.some(({ checker }) => checkers.includes(checker));

/** Its client refuses some operations without asking a node, and those count as responses. */
export const refusesByItself = (workload: JudgingWorkload): boolean =>
  hasAnyCheck(workload, 'lock', 'snapshots', 'siblings');

/** A node that is down for good, or a cluster that has stopped, replaces and repairs nothing. */
export const stopsProgress = ({ finding, checker }: PlacedViolation): boolean =>
  finding.kind === 'liveness' && checker !== 'calm';
