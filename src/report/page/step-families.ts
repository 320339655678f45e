/** Divides the steps of a sweep into the families by which the page draws and lists them. */
import { accountOf, type CountedStep } from '../../core/findings/sweep-account.ts';
import {
  isCalm,
  notTriedOf,
  type StepResult,
  type StepStatus,
} from '../../core/findings/sweep-table.ts';
import { isInFirstStart, kindOfStep, parseStepId } from '../../core/model/step-id.ts';
import type { OmissionCause } from '../../core/model/sweep.ts';

export interface StepFamily {
  readonly name: string;
  readonly steps: readonly CountedStep[];
}

export const statusesWorstFirst = [
  'failed',
  'not-tested',
  'skipped',
  'passed',
] as const satisfies readonly StepStatus[];

/** Families with a failed step come first, and those that have passed entirely come last. */
export function familiesOf(rows: readonly StepResult[]): StepFamily[] {
  const rankOf = ({ steps }: StepFamily): number =>
    statusesWorstFirst.findIndex((status) => steps.some((step) => step.status === status));
  const families = Map.groupBy(accountOf(rows), familyOf);
  return Array.from(families, ([name, steps]) => ({ name, steps })).toSorted(
    (a, b) => rankOf(a) - rankOf(b),
  );
}

/** The rows for something that no step covers, such as snapshots that never happened. */
export const blindSpotsOf = (rows: readonly StepResult[]): StepResult[] =>
  notTriedOf(rows).filter(({ cause, steps = [] }) => cause !== 'equal' && steps.length === 0);

const leftOutFamilies: Readonly<Record<OmissionCause, string>> = {
  skipped: 'skipped by you',
  depth: 'beyond the depth',
  unpromised: 'not promised',
  impossible: 'not possible here',
  equal: 'equal to others',
};

function familyOf({ id, row }: CountedStep): string {
  if (isCalm({ id })) return 'no fault';
  // There is a group of crash points for each occasion: the load, a start, an election, and so on.
  const parsed = parseStepId(row.id);
  const isAtPoint = parsed.form === 'point' && !isInFirstStart(parsed);
  if (row.group !== undefined) return isAtPoint ? 'crash points' : row.group;
  // One row stands for all the steps that were left out for one reason, whatever their groups.
  if (row.outcome === 'not-tried' && row.target === '')
    return leftOutFamilies[row.cause ?? 'impossible'];
  // The steps of a service have no groups. Their ids begin with the fault: `slow:api:db`.
  return kindOfStep(id);
}
