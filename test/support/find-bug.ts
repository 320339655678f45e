/**
 * How a test waits for a bug of real processes. Such a bug needs a coincidence, and a busy host
 * makes fewer operations in a second, so no short time limit is certain to show it. Both ways here
 * have a long limit and stop at the first violation.
 */
import type { VerdictFile } from '../../src/store/verdict-file.ts';

/** The flags of `dsp test` for a violation that dsp reports during the load: a stale read, say. */
export const untilViolation = '--time-limit 90 --stop-on-violation';

const seedsMax = 5;

/**
 * For a violation that only the end of a run shows, such as a lost write. Makes short runs with the
 * seeds 1, 2 and so on, and returns the first invalid verdict, or else the last verdict. Each miss
 * is printed. An error of the run ends the search too, so that it is not hidden.
 */
export async function firstViolation(
  run: (seed: number) => Promise<VerdictFile>,
): Promise<VerdictFile> {
  for (let seed = 1; seed < seedsMax; seed++) {
    const verdict = await run(seed);
    if (!['valid', 'unknown'].includes(verdict.verdict)) return verdict;
    process.stderr.write(`seed ${seed} did not show the bug: ${verdict.summary}\n`);
  }
  return run(seedsMax);
}
