/**
 * The account of a sweep: each step has passed, has failed, was skipped or was not tested.
 * `statusOf` decides that for the gate and for every output. It reads only the rows of a verdict,
 * so it also serves merged sweeps and the verdicts of earlier versions.
 */
import type { OmissionCause } from '../model/sweep.ts';
import { grouped } from '../text/numbers.ts';
import type { StepResult, StepStatus } from './sweep-table.ts';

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

/** `13 of 20 steps passed (1 with a warning), 1 failed, 4 skipped, 2 not tested` */
export function tallyOf(rows: readonly StepResult[]): string {
  const steps = accountOf(rows);
  const countOf = (status: StepStatus) => steps.filter((step) => step.status === status).length;
  const warnings = steps.filter(({ row }) => row.outcome === 'warning').length;
  const warned = warnings === 0 ? '' : ` (${warnings} with a warning)`;
  const total = `${grouped(steps.length)} ${steps.length === 1 ? 'step' : 'steps'}`;
  const others = (['failed', 'skipped', 'not-tested'] as const)
    .filter((status) => countOf(status) > 0)
    .map((status) => `${grouped(countOf(status))} ${status.replace('-', ' ')}`);
  return [`${grouped(countOf('passed'))} of ${total} passed${warned}`, ...others].join(', ');
}

/** The type of the note that says what to do about required steps that were not tested. */
export const stepRemedy = 'step-remedy';
