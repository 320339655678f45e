import { expect, test } from 'vitest';
import { faultTimeline } from '../../../core/faults/timeline.ts';
import type { Entry } from '../../../core/history/entry.ts';
import { seededRandom } from '../../../core/random.ts';
import { clusterCatalogue } from '../../cluster/catalogue.ts';
import { obstacleOf } from '../../planner/obstacles.ts';
import { allSteps, plannedSteps } from '../../planner/plan-steps.ts';
import { etcdSystem, idsOf } from '../../planner/system.fixture.ts';
import type { Step } from '../../step.ts';
import { ToyCluster } from '../../toy-cluster.fixture.ts';
import { stormOf } from './allowance.ts';
import { mixEvidence, stormEvidence } from './evidence.ts';
import { drawStormRounds, type StormRound } from './rounds.ts';
import type { StormFault } from './storm-fault.ts';
import { runStorm } from './storm.ts';

const stepsWith = (option: object): readonly Step[] =>
  plannedSteps(clusterCatalogue, etcdSystem({ option })).steps;

function stormWithout(skip: string, nodes = 3): StormFault | undefined {
  const system = etcdSystem({ nodes, option: { 'sweep.skip': skip } });
  if (!idsOf(plannedSteps(clusterCatalogue, system).steps).includes('storm:all')) return undefined;
  return stormOf(allSteps(clusterCatalogue, system), (step) => obstacleOf(step, system)?.why);
}

const roundsOf = (storm: StormFault, seed = '1'): StormRound[] =>
  drawStormRounds(storm, seededRandom(seed)).take(50).toArray();

/** The toy cluster has no clocks, disks, slow links or actions. */
async function runOnToy(skip: string): Promise<ToyCluster> {
  const storm = stormWithout(`clock,slow-disk,power-loss,slow-link,flaky-link,${skip}`)!;
  const cluster = new ToyCluster({ electionSeconds: Infinity });
  await cluster.run((controls) => runStorm(controls, { ...storm, actions: [] }));
  return cluster;
}

test('only the steps that change the cluster for good follow the storm', () => {
  const faults = stepsWith({}).map(({ kind }) => kind);
  expect(faults.slice(-2)).toEqual(['storm', 'new-address']);
});

test.each([
  ['restart', { reach: 'all', crashes: ['kill', 'power-loss'], killsStarts: true }],
  ['kill:all', { reach: 'majority', crashes: ['kill'], shapes: ['one'] }],
  ['kill:majority', { reach: 'one', background: ['clock', 'slow-clients'] }],
  ['kill:leader', { reach: 'one' }],
  ['power-loss:all', { reach: 'all', crashes: ['kill', 'power-loss'], confinesPowerLoss: true }],
  ['power-loss:leader', { reach: 'all', crashes: ['kill'] }],
  ['kill-again', { killsStarts: false }],
  ['partition:bridge', { shapes: ['one'] }],
  ['partition:leader-alone', { shapes: [] }],
  ['pause:leader', { background: expect.not.arrayContaining(['pause']) }],
])('skipping %s leaves the storm %j', (skip, allowed) => {
  expect(stormWithout(skip)!.roles[0]).toMatchObject(allowed);
});

test.each([
  ['storm', 3],
  ['kill', 3],
  ['kill:follower', 3],
  ['kill:all', 1],
])('skipping %s leaves no storm for %i nodes', (skip, nodes) => {
  expect(stormWithout(skip, nodes)).toBeUndefined();
});

test('under a promise for a minority, the same node loses power in every round', async () => {
  const storm = stormWithout('clock,slow-disk,slow-link,flaky-link,power-loss:majority')!;
  const cluster = new ToyCluster();
  await cluster.run((controls) => runStorm(controls, { ...storm, actions: [] }));
  const aims = faultTimeline(cluster.history)
    .filter(({ family }) => family === 'power-loss')
    .map(({ start }) => start.invoke.value as { target: string; order: string[] })
    .map(({ target, order }) => `${target} ${order[0]}`);
  expect(aims.length).toBeGreaterThan(2);
  expect([...new Set(aims)]).toEqual([expect.stringMatching(/^one n\d$/)]);
});

test('the storm uses no action that is skipped or runs alone', () => {
  expect(stormWithout('defragment+kill')!.actions).toEqual(['compact', 'transfer-leadership']);
});

test.each(['0', 'long', 'Infinity'])('rejects a length of %s', (seconds) => {
  expect(() => stepsWith({ 'sweep.storm-seconds': seconds })).toThrow('not a number from 1');
});

test('the seed decides the rounds', () => {
  const storm = stormWithout('restart')!;
  expect(roundsOf(storm, '1')).toEqual(roundsOf(storm, '1'));
  expect(roundsOf(storm, '1')).not.toEqual(roundsOf(storm, '2'));
});

test('a single node is neither paused nor cut off while it should crash', () => {
  const faults = roundsOf(stormWithout('restart', 1)!).flatMap(({ background }) => background);
  const families = new Set(faults.map(({ family }) => family));
  expect(families).toEqual(new Set(['clock', 'slow-disk', 'slow-link']));
});

test('a storm crashes nodes during other faults, and heals everything', async () => {
  const { controls, history } = await runOnToy('restart');
  expect(controls.record.missed).toBeUndefined();
  expect(controls.record.observed).toContain('(partition, pause)');
  expect(controls.record.crashed.size).toBe(3);
  expect(faultTimeline(history).filter(({ healedNs }) => healedNs === Infinity)).toEqual([]);
});

test('without kill:majority, one follower takes all crashes', async () => {
  const { controls } = await runOnToy('kill:majority');
  expect([...controls.record.crashed].join()).toMatch(/^n[23]$/);
});

/** `n1` crashes that node, `+` and `-` begin and end a pause, and `?` is a skipped pause. */
function marksOf(script: string): Entry[] {
  const entries = script.split(' ').flatMap((word) => {
    const isCrash = word.startsWith('n');
    const process = isCrash ? 'nemesis:kill' : 'nemesis:pause';
    const f = word === '-' ? 'stop' : 'start';
    const value = { evidence: isCrash ? { after: { [word]: 'dead' } } : {} };
    return ['invoke', word === '?' ? 'fail' : 'ok'].map((type) => ({ process, f, type, value }));
  });
  return entries.map((entry, index) => Object.assign(entry, { index, timeNs: index }) as Entry);
}

test.each([
  ['+ n1 - n1', true],
  ['? n1 - + n1 -', true],
  ['+ n1 n2 -', false],
  ['n1 + - n1', false],
  ['? n1 n1 -', false],
])('"%s" shows overlapping faults and repeated crashes: %s', (script, isReached) => {
  expect(stormEvidence(marksOf(script), true).isReached).toBe(isReached);
});

test.each([
  [
    'a crash at a point',
    ['crash-point invoke', 'compact invoke', 'compact info', 'crash-point ok'],
    true,
  ],
  ['nothing', ['compact invoke', 'compact info', 'crash-point invoke', 'crash-point ok'], false],
  [
    'a dead node',
    ['crash-point invoke', 'compact invoke', 'compact fail', 'crash-point ok'],
    false,
  ],
])('whether an action of a mix has hit, if %s explains its end', (_, words, isReached) => {
  const value = { evidence: { custom: true, crash: 'kill' } };
  const marks = words.map((word, index) => {
    const [family, type] = word.split(' ');
    return { index, timeNs: index, process: `nemesis:${family}`, f: 'start', type, value } as Entry;
  });
  expect(mixEvidence(marks, { faults: ['kill', 'compact'], load: [] }).isReached).toBe(isReached);
});
