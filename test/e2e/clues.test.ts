/** From a planted bug through the nodes' events to the story of the leading finding. */
import { expect, test } from 'vitest';
import { plansOf } from '../../src/cli/plans.ts';
import { withSelection } from '../../src/cli/select-pattern.ts';
import { typedSettings } from '../../src/cli/setting-flags.ts';
import { resolveWithFile } from '../../src/config/resolve.ts';
import { builtIn } from '../../src/run/plan/definitions.ts';
import { judgeSimulated, simulate } from '../../src/run/simulate.ts';

/** Of the first seed that shows the bug. */
async function storyOf(bug: string): Promise<string> {
  for (let seed = 1; seed <= 30; seed++) {
    const flags = { bug: [bug], runtime: ['sim'], seed: [String(seed)], 'time-limit': ['8'] };
    const resolved = await resolveWithFile({
      flags: typedSettings(flags),
      environment: {},
      path: undefined,
      folder: import.meta.dirname,
    });
    const [plan] = plansOf(withSelection(resolved, flags, builtIn), builtIn, resolved.given);
    const { verdict, findings } = await judgeSimulated(plan!, await simulate(plan!, builtIn));
    if (verdict === 'invalid') return findings[0]!.story!.join(' ');
  }
  return 'not found';
}

test.each([
  ['leader-and-followers/stale-leader-reads', /which no longer led/],
  ['idempotent-receiver/no-dedup', /A retried request took effect twice/],
  ['request-pipeline/match-by-arrival-order', /for the response to request/],
  ['request-batch/one-error-resets-all', /sent a whole batch to n. again/],
  ['request-batch/answers-shifted-on-partial-failure', /gave result \d+ of a batch/],
  ['leaderless-quorum/r-plus-w-equals-n', /need not overlap/],
  ['two-phase-commit/early-lock-release', /neither committed nor aborted/],
  ['clock-bound-wait/no-commit-wait', /a transaction of time \d+\.\d{6} s,/],
  ['clock-bound-wait/no-read-wait', / 0 commits and [1-9]\d* reads/],
])('the story of %s tells the mistake', async (bug, words) => {
  expect(await storyOf(bug)).toMatch(words);
});
