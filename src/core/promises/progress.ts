/** What the promises of progress share. */
import type { PlacedViolation } from './definition.ts';

/** A node that is down for good, or a cluster that has stopped, replaces and repairs nothing. */
export const stopsProgress = ({ finding, checker }: PlacedViolation): boolean =>
  finding.kind === 'liveness' && checker !== 'calm';
