import { expect, test } from 'vitest';
import { performStep } from '../perform.ts';
import { stepNamed } from '../planner/system.fixture.ts';
import type { StepRecovery } from '../timings.ts';
import { ToyCluster } from '../toy-cluster.fixture.ts';
import { RelapseWatch } from './relapse.ts';

const quick = { seconds: 1, nodes: ['n2'] };
const rewind = { seconds: 30, nodes: ['n1'] };

/** The results of two waits, of which only the first follows a failover. */
function recoveries(electionSeconds: number, seen: (StepRecovery | undefined)[]) {
  return new ToyCluster({ electionSeconds, isBoundFixed: false }).run(async (controls) => {
    const watch = new RelapseWatch(controls);
    const recover = async () => seen.shift();
    await performStep(controls, stepNamed('kill:leader'));
    return [await watch.untilStable(recover), await watch.untilStable(recover)];
  });
}

test('a node that goes down again after a slow failover is awaited in the same step', async () => {
  expect(await recoveries(25, [quick, rewind, quick])).toEqual([
    { seconds: 31, nodes: ['n1'] },
    quick,
  ]);
});

test('a cluster whose node stays down the second time has not recovered', async () => {
  expect(await recoveries(25, [quick, undefined, quick])).toEqual([undefined, quick]);
});

test('a cluster with quick failovers is awaited once', async () => {
  expect(await recoveries(1, [quick, rewind])).toEqual([quick, rewind]);
});
