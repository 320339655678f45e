/** The words for the steps of a sweep, in the page, on terminals and in Markdown. */
import { stateShareText } from '../../core/findings/point-counts.ts';
import { reasonOf, statusText } from '../../core/findings/sweep-account.ts';
import { notRunOf, type StepResult } from '../../core/findings/sweep-table.ts';

/** `passed`, or at a crash point `passed, 2 of 5 states tried`. */
export function resultText(step: StepResult): string {
  const warning = step.outcome === 'warning' ? ' with a warning' : '';
  const states = step.states ? `, ${stateShareText(step.states)} states tried` : '';
  const attempts = step.attempts === undefined ? '' : `, ${step.attempts} attempts`;
  return statusText(step) + warning + states + (triesClause(step) ?? attempts);
}

function triesClause({ tries }: StepResult): string | undefined {
  if (tries === undefined || tries.tested + tries.untested === 1) return undefined;
  const { tested, untested } = tries;
  return untested === 0 ? `, ${tested} tries` : `, ${tested} of ${tested + untested} tries counted`;
}

/** `Step kill:db: not tested: no traffic` */
export const stepText = (step: StepResult): string =>
  [`Step ${step.id}`, resultText(step), reasonOf(step)].filter(Boolean).join(': ');

/** Why a scenario proves nothing, or else the evidence that it was reached. */
export const scenarioText = (step: StepResult): string => reasonOf(step) ?? step.observed ?? '';

/** `Skipped`, `Not tested` */
export const statusLabel = (step: StepResult): string =>
  statusText(step).replace(/^./, (letter) => letter.toUpperCase());

/** `54 not tested: the sweep stopped early`; undefined if every planned step has started. */
export function notRunText(steps: readonly StepResult[]): string | undefined {
  const left = notRunOf(steps);
  return left[0] && `${left.length} ${statusText(left[0])}: ${reasonOf(left[0])}`;
}
