import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { historyFrom } from '../../../checkers/linearizability/histories.fixture.ts';
import { encodeEntry } from '../../core/history/codec.ts';
import { hostClock } from '../../core/time.ts';
import { temporaryFolder } from '../../runtimes/leftovers/temporary-folder.ts';
import { runFiles } from '../../store/run-folder.ts';
import { type LiveViolation, watchLoad } from './load-watch.ts';
import { watchSimulatedSweep } from './simulated-watch.ts';
import { openHistoryWriter } from '../../store/history-writer.ts';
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

const sweepPlan = { ...simPlan(), sweep: { fixed: [] } };
const beforeStaleResponse = staleThenImpossible.entries.slice(0, 5);
const staleResponse = staleThenImpossible.entries[5]!;

test('a sweep gets the mark of a violation in its latest entry before it goes on', async () => {
  using folder = temporaryFolder();
  const path = join(folder.path, runFiles.history);
  await using writer = openHistoryWriter(path, staleThenImpossible.header);
  await using watch = watchLoad(sweepPlan, checkerSpecsOf(sweepPlan), folder.path, {})!;
  const marks: string[] = [];
  watch.begin({ note: (name) => void marks.push(name) }, hostClock, 0);
  for (const entry of beforeStaleResponse) writer.append(entry);
  await watch.judgeNow();
  expect(marks).toEqual([]);
  writer.append(staleResponse);
  await watch.judgeNow();
  expect(marks).toEqual(['violation-seen']);
});

test('a simulated sweep is judged without a turn of the event loop', async () => {
  await using watch = watchSimulatedSweep(sweepPlan)!;
  const events: string[] = [];
  watch.begin({ note: (name) => void events.push(name) }, hostClock, 0);
  setImmediate(() => events.push('turn'));
  for (const entry of beforeStaleResponse) watch.note(entry);
  await watch.judgeNow();
  expect(events).toEqual([]);
  watch.note(staleResponse);
  await watch.judgeNow();
  expect(events).toEqual(['violation-seen']);
});
