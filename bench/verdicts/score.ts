/** Compares what dsp reported with what a pair expects. */
import { matchesGlob } from 'node:path';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import type { Form, Pair, Side } from './pair.ts';

/** `misreported` is a run with the right exit status, but without the expected finding or text. */
export type Outcome =
  | 'found'
  | 'wrong-step'
  | 'misreported'
  | 'missed'
  | 'passed'
  | 'accused'
  | 'unknown'
  | 'error';

export interface Observation {
  readonly exitCode: number | undefined;
  readonly output: string;
  readonly verdict: Pick<VerdictFile, 'findings'> | undefined;
}

export interface Scored {
  readonly side: Side;
  readonly outcome: Outcome;
}

export const isRight = ({ outcome }: Pick<Scored, 'outcome'>): boolean =>
  outcome === 'found' || outcome === 'passed';

/** The exit status decides, as in a user's CI: under `--known`, an invalid run may pass. */
export function score({ expected }: Pair, side: Side, observation: Observation): Outcome {
  const { exitCode, output, verdict } = observation;
  if (exitCode === 69 && expected.refusal?.test(output))
    return side === 'broken' ? 'found' : 'accused';
  if (verdict === undefined) return 'error';
  if (exitCode === 0) return scorePass(expected, side, output);
  const isUndecided = exitCode === 2 || exitCode === 64;
  if (isUndecided && side === 'twin' && expected.twinHint?.test(output)) return 'passed';
  // A whole sweep is unknown if what dsp warns of has kept it from testing a declared promise.
  if (exitCode === 2 && side === 'broken' && expected.warning?.test(output)) return 'found';
  if (exitCode === 2) return 'unknown';
  if (exitCode !== 1) return 'error';
  if (side === 'twin') return 'accused';

  const violation = verdict.findings.find((finding) => showsBug(finding, expected));
  if (violation === undefined || expected.text?.test(output) === false) return 'misreported';
  const isRightStep =
    expected.steps?.some((glob) => matchesGlob(violation.step ?? '', glob)) ?? true;
  return isRightStep ? 'found' : 'wrong-step';
}

function scorePass({ warning, twinText }: Pair['expected'], side: Side, output: string): Outcome {
  const isWarned = warning?.test(output) === true;
  if (side === 'broken') return isWarned ? 'found' : 'missed';
  if (isWarned) return 'accused';
  return twinText?.test(output) === false ? 'misreported' : 'passed';
}

/**
 * Real processes interleave at random, so one run in ten may miss a bug. A twin must always pass,
 * and every run must end with a verdict. `--depth first` leaves out steps, so it may miss any bug.
 */
export function isAsExpected(
  { knownMiss }: Pair,
  results: readonly Scored[],
  form?: Form,
): boolean {
  if (results.some(({ outcome }) => outcome === 'error')) return false;
  const { broken = [], twin = [] } = Object.groupBy(results, ({ side }) => side);
  const isFound = broken.filter(isRight).length * 10 >= broken.length * 9;
  return twin.every(isRight) && (isFound || knownMiss !== undefined || form === 'first');
}

function showsBug(
  { kind, type, title = '', summary }: Finding,
  expected: Pair['expected'],
): boolean {
  if (kind === 'note' || kind !== (expected.kind ?? kind)) return false;
  return expected.finding?.test(`${type} ${title} ${summary}`) ?? true;
}
