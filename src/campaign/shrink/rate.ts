/** How often a failure of real nodes recurs, and how often a test must therefore run. */
import { failureRateText, type Reproduction } from '../../store/reproduction.ts';

export type MeasuredRate = Pick<Reproduction, 'failures' | 'runs'>;

const passChanceMax = 0.01;
/** For a test whose rate is not known. */
const unmeasuredRuns = 10;

export const sampleSizes = { small: 5, full: 10 };
const sampleSecondsMax = 80;

/** Decided beforehand, because a sample that ends after a streak overstates the rate. */
export const sampleSizeFor = (secondsPerRun: number): number =>
  sampleSizes.full * secondsPerRun <= sampleSecondsMax ? sampleSizes.full : sampleSizes.small;

/**
 * `undefined` is a run that was cut off. Later ones do not count either: a failing run ends sooner
 * than a passing one, so those that happened to finish are not a fair sample.
 */
export function rateAmong(haveFailed: readonly (boolean | undefined)[]): MeasuredRate {
  const runs = haveFailed.includes(undefined) ? haveFailed.indexOf(undefined) : haveFailed.length;
  return { failures: haveFailed.slice(0, runs).filter(Boolean).length, runs };
}

/**
 * The number of runs that all pass with a chance below 1 %. A small sample leaves the rate
 * uncertain, so this applies Laplace's rule of succession: after 5 failures in 5, the next run
 * passes with 1/7, and then another with 2/8.
 */
export function runsNeededAt({ failures, runs }: MeasuredRate): number {
  if (failures === 0) return unmeasuredRuns;
  let needed = 0;
  for (let chance = 1; chance >= passChanceMax; needed++)
    chance *= (runs - failures + needed + 1) / (runs + needed + 2);
  return needed;
}

/** Two lines for the comment of a regression test. */
export function rateSentences(rate: MeasuredRate): string[] {
  const needed = runsNeededAt(rate);
  if (rate.failures > 0)
    return [
      `With the bug, a run ${failureRateText(rate)}. The test makes up to ${needed} runs, so a pass has a`,
      'chance below 1 %, which allows for the uncertainty of that rate.',
    ];
  return [
    rate.runs === 0
      ? 'How often it fails was not measured.'
      : `It failed in none of ${rate.runs} further runs.`,
    `The test makes up to ${needed} runs, but a pass does not show that the bug is gone.`,
  ];
}
