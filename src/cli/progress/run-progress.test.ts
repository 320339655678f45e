import { expect, test } from 'vitest';
import { judgedRun } from '../../../test/support/judged-run.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { ShownStep } from '../../run/interpreter/progress.ts';
import type { RunSnapshot } from '../../run/watch.ts';
import { ShardsProgress } from '../shards/progress.ts';
import { RunProgress, type RunProgressSnapshot } from './run-progress.ts';

const random = judgedRun().plan;
const counts = { phase: 'load', operations: 0, ok: 8, fail: 0, info: 0, inFlight: 0, faults: {} };
const figures = '0 ops/s · 8 ok 0 fail 0 info · no fault';

/** Shows a run these moments, and returns the last. */
function follow(plan: Plan, ...moments: [seconds: number, step?: ShownStep][]) {
  let now = 0;
  const progress = new RunProgress(plan, () => now);
  let last!: RunProgressSnapshot;
  for (const [elapsedSeconds, step] of moments) {
    now = elapsedSeconds;
    const run = { step: 'load', elapsedSeconds, leader: undefined } satisfies Partial<RunSnapshot>;
    last = progress.snapshotOf({ ...run, progress: { ...counts, ...(step && { step }) } });
  }
  const lineOf = (isLive: boolean): string => progress.lineOf(undefined, last, isLive);
  return { step: last.step, live: lineOf(true), logged: lineOf(false) };
}

test('a sweep has a bar on a terminal, and the step in a log, but no estimate of the time left', () => {
  const { live, logged } = follow(
    { ...random, sweep: { fixed: [] } },
    [0, { name: 'kill:all', workLeft: 80 }],
    [20, { name: 'pause:leader', workLeft: 60 }],
  );
  expect(logged).toBe('20 s · pause:leader');
  expect(live).toBe(`[#####---------------] 20 s · pause:leader · ${figures}`);
});

test('a sweep shows the rest of its time limit until it has left its steps', () => {
  const plan: Plan = { ...random, timeLimitSeconds: 60, sweep: { fixed: ['timeLimitSeconds'] } };
  const inStep = follow(plan, [0], [20, { name: 'pause:leader', workLeft: 60 }]);
  expect(inStep.logged).toBe('20 s, at most 40 s left · pause:leader');
  expect(follow(plan, [0], [25]).logged).toBe('25 s · load');
});

test('the trials of crash images are one step', () => {
  const trial = { name: 'crash-images', detail: '7 tried' };
  const { step, logged } = follow({ ...random, sweep: { fixed: [] } }, [5, trial]);
  expect([step, logged]).toEqual(['crash-images', '5 s · crash-images, 7 tried']);
});

test('the bar of a run with random faults is its time limit, from the start of the load', () => {
  const { live, logged } = follow(random, [4], [19]);
  expect(live).toBe(`[##########----------] 19 s, about 15 s left · load · ${figures}`);
  expect(logged).toBe(`19 s · load · ${figures}`);
});

test('virtual seconds are not shown as time left', () => {
  expect(follow({ ...random, runtime: 'sim' }, [4], [19]).live).not.toContain('left');
});

test('the bar of shards is that of the slowest, and a log names the step that has just begun', () => {
  let now = 0;
  const progress = new ShardsProgress(2, () => now);
  const lineOf = (isLive: boolean): string => progress.lineOf(progress.snapshot(), isLive);
  expect(lineOf(true)).toBe('[--------------------] 0 s · 0 of 2 shards done');
  progress.noteStep('shard 1/2', 'kill:all', 50);
  progress.noteStep('shard 2/2', 'calm', 80);
  now = 20;
  progress.noteStep('shard 2/2', 'storm:all', 60);
  progress.noteStep('shard 1/2', 'kill:all', 30);
  expect(lineOf(false)).toBe('20 s · shard 2/2: storm:all');
  expect(lineOf(true)).toBe('[#####---------------] 20 s · kill:all · storm:all');
});
