/** A confidence bound on the failure rate after a series of passing runs. */

/**
 * Upper bound of the failure rate after n runs without a failure: 1 − 0.05^(1/n), about 3/n. A
 * higher rate would have shown with a probability of 95 %. The runs must be alike, and not selected
 * by their outcome.
 */
export const failureRateMax = (runs: number): number => 1 - 0.05 ** (1 / runs);

/** The rate as a sentence, with two digits, rounded up. Only for runs without any failure. */
export function confidenceSentence(runs: number, noun = 'runs'): string {
  const percent = 100 * failureRateMax(runs);
  const digits = Math.max(0, 1 - Math.floor(Math.log10(percent)));
  const shown = Math.ceil(percent * 10 ** digits) / 10 ** digits;
  return `at 95 % confidence fewer than ${shown.toFixed(digits)} % of such ${noun} fail`;
}
