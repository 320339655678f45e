/** What the promises of progress share. */
import type { JudgingWorkload, PlacedViolation } from './definition.ts';

export const hasAnyCheck = ({ checks }: JudgingWorkload, ...checkers: string[]): boolean =>
  checks.some(({ checker }) => checkers.includes(checker));

/** A node that is down for good, or a cluster that has stopped, replaces and repairs nothing. */
export const stopsProgress = ({ finding, checker }: PlacedViolation): boolean =>
  finding.kind === 'liveness' && checker !== 'calm';
