/** The file of `dsp selftest --seeds-file`: the nemesis and seed that exposed each planted bug. */
import { existsSync, writeFileSync } from 'node:fs';
import { messageOf, usageError } from '../core/errors.ts';
import { readText } from '../core/text/decode-text.ts';
import type { HuntResult } from './hunt.ts';
import type { SelftestPlan } from './selftest.ts';

/**
 * Gives each hunt (the search for one bug under one nemesis) its recorded seed, which it tries
 * first. Among the hunts of one bug, those with a seed move to the front.
 */
export function withRecordedSeeds(selftest: SelftestPlan, path: string): SelftestPlan {
  const seeds = readSeeds(path);
  const hunts = Array.from(selftest.hunts, (hunt) => ({
    ...hunt,
    recordedSeed: seeds.get(`${hunt.system} ${hunt.bug.id} ${hunt.nemesis}`),
  }));
  const sorted = [
    ...Map.groupBy(hunts, ({ system, bug }) => `${system} ${bug.id}`).values(),
  ].flatMap((bugHunts) =>
    bugHunts.toSorted((a, b) => Number(!a.recordedSeed) - Number(!b.recordedSeed)),
  );
  return { ...selftest, hunts: sorted };
}

/** Updates the file with these results, keeping the lines of searches that did not run. */
export function recordSeeds(path: string, results: readonly HuntResult[]): void {
  const seeds = readSeeds(path);
  for (const { system, bug, nemesis, seed } of results) {
    const key = `${system} ${bug} ${nemesis}`;
    if (seed === undefined) seeds.delete(key);
    else seeds.set(key, seed);
  }
  const lines = Array.from(seeds, ([key, seed]) => `${key} ${seed}\n`);
  withUsageError(() => writeFileSync(path, lines.toSorted().join('')));
}

/** Maps `SYSTEM BUG NEMESIS` to the seed. A missing file counts as empty. */
function readSeeds(path: string): Map<string, string> {
  const text = existsSync(path) ? withUsageError(() => readText(path)) : '';
  const seeds = new Map<string, string>();
  for (const [index, line] of text.split('\n').entries()) {
    if (line.trim() === '') continue;
    const words = line.trim().split(/\s+/);
    if (words.length !== 4)
      throw usageError(`${path}:${index + 1}: expected SYSTEM BUG NEMESIS SEED`);
    seeds.set(words.slice(0, 3).join(' '), words[3]!);
  }
  return seeds;
}

function withUsageError<T>(access: () => T): T {
  try {
    return access();
  } catch (cause) {
    throw usageError(`--seeds-file: ${messageOf(cause)}`);
  }
}
