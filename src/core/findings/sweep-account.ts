/**
 * The account of a sweep: each step has passed, has failed, was skipped or was not tested.
 * `statusOf` decides that for the gate and for every output. It reads only the rows of a verdict,
 * so it also serves merged sweeps and the verdicts of earlier versions.
 */
import type { OmissionCause } from '../model/sweep.ts';
import { grouped } from '../text/numbers.ts';
import { isCalm, type StepResult, type StepStatus } from './sweep-table.ts';

/** A row that was left out may stand for several steps, or for none. This is one step. */
export interface CountedStep {
  readonly id: string;
  readonly status: StepStatus;
  readonly row: StepResult;
}

/** Undefined for steps that equal another step, which is counted in their place. */
export function statusOf(row: Pick<StepResult, 'outcome' | 'cause'>): StepStatus | undefined {
  return row.outcome === 'not-tried'
    ? statusByCause[row.cause ?? 'impossible']
    : statusByOutcome[row.outcome];
}

const statusByOutcome = {
  passed: 'passed',
  warning: 'passed',
  violation: 'failed',
  'hit-nothing': 'not-tested',
  undecided: 'not-tested',
  'cut-off': 'not-tested',
  'not-run': 'not-tested',
} as const;

const statusByCause: Readonly<Record<OmissionCause, StepStatus | undefined>> = {
  skipped: 'skipped',
  depth: 'skipped',
  unpromised: 'skipped',
  impossible: 'not-tested',
  equal: undefined,
};

export const statusText = (row: Pick<StepResult, 'outcome' | 'cause'>): string =>
  statusOf(row)?.replace('-', ' ') ?? 'covered';

/** Why a step was skipped or not tested. */
export const reasonOf = ({ outcome, why }: StepResult): string | undefined =>
  why ?? earlyEnds[outcome];

const earlyEnds: Partial<Record<StepResult['outcome'], string>> = {
  'cut-off': 'the sweep ran out of time or was interrupted',
  'not-run': 'the sweep stopped early',
};

export const stepIdsOf = ({ id, outcome, steps = [] }: StepResult): readonly string[] =>
  outcome === 'not-tried' ? steps : [id];

/** Each step once. Of several rows for it, a failure counts, and otherwise the first. */
export function accountOf(rows: readonly StepResult[]): CountedStep[] {
  const steps = new Map<string, CountedStep>();
  for (const row of rows) {
    const status = statusOf(row);
    if (status === undefined) continue;
    for (const id of stepIdsOf(row))
      if (!steps.has(id) || status === 'failed') steps.set(id, { id, status, row });
  }
  return [...steps.values()];
}

/**
 * `13 of 14 steps passed (1 without a fault), 1 failed, 2 more not tested, 4 skipped`
 *
 * The total is that of the steps with a result.
 */
export function tallyOf(rows: readonly StepResult[]): string {
  const steps = accountOf(rows).filter(appliesToSystem);
  const countOf = (status: StepStatus) => steps.filter((step) => step.status === status).length;
  const leftOutBy = (cause: OmissionCause) => steps.filter(({ row }) => row.cause === cause).length;
  const [passed, failed] = [countOf('passed'), countOf('failed')];
  const warnings = steps.filter(({ row }) => row.outcome === 'warning').length;
  const inconclusive = steps.filter(({ row }) => row.outcome === 'undecided').length;
  const remarks = [
    steps.some((step) => isCalm(step) && step.status === 'passed') && '1 without a fault',
    warnings > 0 && `${warnings} with a warning`,
  ].filter(Boolean);
  const remark = remarks.length === 0 ? '' : ` (${remarks.join(', ')})`;
  const total = `${grouped(passed + failed)} ${passed + failed === 1 ? 'step' : 'steps'}`;
  const others = Object.entries({
    inconclusive,
    'not tested': countOf('not-tested') - inconclusive,
    skipped: leftOutBy('skipped'),
    'left for a deeper sweep': leftOutBy('depth'),
  })
    .filter(([, count]) => count > 0)
    .map(([label, count], index) => `${grouped(count)} ${index === 0 ? 'more ' : ''}${label}`);
  return [
    `${grouped(passed)} of ${total} passed${remark}`,
    ...(failed > 0 ? [`${grouped(failed)} failed`] : []),
    ...others,
  ].join(', ');
}

/** Steps that cannot run, or that the system need not survive, are in no total. */
export const appliesToSystem = (step: CountedStep): boolean =>
  !isImpossible(step) && step.row.cause !== 'unpromised';

/** The system or the host lacks what the step needs, such as a leader, a disk or a privilege. */
export const isImpossible = ({ row }: CountedStep): boolean =>
  row.outcome === 'not-tried' && (row.cause ?? 'impossible') === 'impossible';

/** The type of the note that says what to do about required steps that were not tested. */
export const stepRemedy = 'step-remedy';
