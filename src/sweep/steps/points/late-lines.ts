/** Leaves out the holds of log lines that dsp sees only after their writer has moved on. */
import { lateLineReasons } from '../../../../nemeses/line-notes.ts';
import { diskCallName, type LateLine } from '../../../core/faults/crash-point.ts';
import { untriedStep, type UntriedSteps } from '../../step-spec.ts';
import type { PointCandidate } from './candidates.ts';
import type { CallCounts } from './survey.ts';

export function withoutLateHolds(
  candidates: readonly PointCandidate[],
  counts: CallCounts,
): { possible: PointCandidate[]; lateHolds: UntriedSteps } {
  const lateOf = ({ step }: PointCandidate): LateLine | undefined =>
    step.way === 'hold' ? counts.get(diskCallName(step.point))?.late : undefined;
  const causes = new Set(candidates.flatMap((candidate) => lateOf(candidate) ?? []));
  return {
    possible: candidates.filter((candidate) => lateOf(candidate) === undefined),
    lateHolds: Array.from(causes, (cause) =>
      untriedStep('hold-line', 'holds of some log lines', lateLineReasons[cause]),
    ),
  };
}
