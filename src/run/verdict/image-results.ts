/** The rows of a sweep's table for the points whose crash images were tried. */
import { namesIn } from '../../core/faults/fault-aim.ts';
import type { StepResult } from '../../core/findings/sweep-table.ts';
import type { Entry } from '../../core/history/entry.ts';
import { statesIn, stepIn, sweepMarks } from '../../core/history/sweep-spans.ts';
import type { Plan } from '../../core/model/plan.ts';
import { crashImages } from '../../core/model/sweep.ts';
import { singleStepCommand } from '../plan/test-command.ts';

/** The merge replaces such an outcome by that of the image's own history. */
export const awaitsBranch =
  'one of its crash images has failed, which only a further cluster can judge';

export const imageResults = (plan: Plan, marks: readonly Entry[]): StepResult[] =>
  sweepMarks(marks, 'sweep-images').map((mark): StepResult => {
    const outcome: Pick<StepResult, 'outcome' | 'why'> =
      mark.hasBranch === false
        ? { outcome: 'passed' }
        : { outcome: 'undecided', why: awaitsBranch };
    return Object.assign(stepIn(mark), outcome, {
      requests: Number(mark.requests) || 0,
      failed: Number(mark.failed) || 0,
      recoverySeconds: Number(mark.recoverySeconds) || 0,
      promises: namesIn(mark.promises),
      states: statesIn({ ended: mark }) ?? { tried: [], equal: [], left: [] },
      replay: singleStepCommand(plan, String(mark.recordedIn)),
    });
  });

/** A recording has tested nothing until one of its images was tried. */
export function unlessImagesUntried(row: StepResult, marks: readonly Entry[]): StepResult {
  if (row.fault !== crashImages || (row.outcome !== 'passed' && row.outcome !== 'warning'))
    return row;
  if (sweepMarks(marks, 'sweep-images').some(({ recordedIn }) => recordedIn === row.id)) return row;
  const why = row.observed ? 'none of its images was tried' : 'the disks offered no new state';
  return { ...row, outcome: 'hit-nothing', why, isUnreached: true };
}
