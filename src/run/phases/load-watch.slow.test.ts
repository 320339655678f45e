import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { historyFrom } from '../../../checkers/linearizability/histories.fixture.ts';
import { encodeEntry } from '../../core/history/codec.ts';
import { hostClock } from '../../core/time.ts';
import { temporaryFolder } from '../../runtimes/leftovers/temporary-folder.ts';
import { runFiles } from '../../store/run-folder.ts';
import { type LiveViolation, watchLoad } from './load-watch.ts';
import { simPlan } from '../plan/plan.fixture.ts';
import { checkerSpecsOf } from '../verdict/checker-specs.ts';

const staleThenImpossible = historyFrom([
  ...[1, 2].flatMap((value) => [`0 invoke write ${value}`, `0 ok write ${value}`]),
  ...[1, 7].flatMap((value) => ['1 invoke read', `1 ok read ${value}`]),
]);

test('the load goes on after an excused violation, and ends at the next new one', async () => {
  using folder = temporaryFolder();
  const lines = staleThenImpossible.entries.map(encodeEntry);
  writeFileSync(join(folder.path, runFiles.history), lines.join(''));
  const observations: LiveViolation[] = [];
  const plan = simPlan();
  await using watch = watchLoad(plan, checkerSpecsOf(plan), folder.path, {
    stopOnViolation: true,
    isExcused: ({ summary }) => summary.startsWith('stale read'),
    onViolation: (violation) => void observations.push(violation),
  })!;
  const ending = watch.begin({ note: () => {} }, hostClock, 0);
  await new Promise((resolve) => ending.addEventListener('abort', resolve));
  expect(observations).toMatchObject([
    { summary: expect.stringMatching(/^stale read/), isExcused: true, endsLoad: false },
    { summary: expect.stringMatching(/^impossible read/), isExcused: false, endsLoad: true },
  ]);
});
