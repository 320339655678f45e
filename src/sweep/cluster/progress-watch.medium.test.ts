import { expect, test } from 'vitest';
import type { ProgressLimits } from '../../../checkers/availability/progress-limits.ts';
import { role, ToyCluster } from '../toy-cluster.fixture.ts';
import { ProgressWatch } from './progress-watch.ts';

const withoutFailover: ProgressLimits = { healedSeconds: 10, timeoutSeconds: 2 };
const withFailover: ProgressLimits = { ...withoutFailover, failover: { seconds: 20, awayMax: 1 } };

/** Kills nodes under a load that is held, as a scenario of elections does before it gives up. */
function outlastKill(electionSeconds: number, limits: ProgressLimits, target: 'leader' | 'all') {
  const cluster = new ToyCluster({ electionSeconds });
  const watch = new ProgressWatch(cluster.controls, limits);
  return cluster.run(async (controls) => {
    await controls.load.hold();
    await controls.faults.start('kill', { target, order: role.nodes });
    const seconds = controls.stopwatch();
    const progress = await watch.outlast();
    return { progress, seconds: Math.round(seconds()), isHeld: controls.driver.isHeld };
  });
}

test.each([
  ['elects nobody', Infinity, withFailover, 'leader', 'stalled', 24],
  ['elects slowly', 15, withFailover, 'leader', 'served', 15],
  ['has promised no failover', Infinity, withoutFailover, 'leader', 'excused', 0],
  ['has no majority', Infinity, withFailover, 'all', 'excused', 0],
] as const)(
  'the wait for a cluster that %s',
  async (_, election, limits, target, progress, seconds) => {
    expect(await outlastKill(election, limits, target)).toEqual({
      progress,
      seconds,
      isHeld: true,
    });
  },
);

test('a script is overdue only after its load has gone unserved for long', async () => {
  const cluster = new ToyCluster({ electionSeconds: Infinity });
  const watch = new ProgressWatch(cluster.controls, withFailover);
  const seen = await cluster.run(async (controls) => {
    await controls.faults.start('kill', { target: 'leader', order: role.nodes });
    await controls.wait(4);
    const early = watch.isOverdue;
    await controls.wait(6);
    return [early, watch.isOverdue];
  });
  expect(seen).toEqual([false, true]);
});
