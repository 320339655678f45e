/** What the promises of progress share. */
import type { PlacedViolation } from './definition.ts';

/** A crashed node or a stalled cluster may also be unable to fail over or to catch up. */
export const stopsProgress = ({ finding, checker }: PlacedViolation): boolean =>
  finding.kind === 'liveness' && checker !== 'calm';
