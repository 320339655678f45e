import { expect, test } from 'vitest';
import type { StepResult } from '../../core/findings/sweep-table.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { ShardResult } from '../../core/model/shard.ts';
import { simPlan } from '../plan/plan.fixture.ts';
import { gapsAmongShards, type ShardRun } from './completeness.ts';

const whole = simPlan({});
const versions = { dsp: '1', node: '24', toxiproxy: 'none' };

interface Changes {
  readonly plan?: Partial<Plan>;
  readonly verdict?: Partial<ShardRun['verdict']>;
  readonly shard?: Partial<ShardResult>;
  readonly outcome?: StepResult['outcome'];
}

/** Shard n of 2 owns the step `sn`. */
function run(index: number, { plan, verdict, shard, outcome = 'passed' }: Changes = {}): ShardRun {
  const id = `s${index}`;
  return {
    plan: { ...whole, seed: id, options: { 'sweep.shard': `${index}/2` }, ...plan },
    verdict: {
      interrupted: false,
      versions,
      sweep: [{ id, fault: 'kill', target: 'all', outcome }],
      shard: { index, of: 2, own: [id], elsewhere: [`s${3 - index}`], ...shard },
      ...verdict,
    },
  };
}

const interrupted = { verdict: { interrupted: true }, outcome: 'cut-off' } as const;

test.each<[string, ShardRun[]]>([
  ['all shards with different seeds', [run(2), run(1)]],
  ['an interrupted shard and its second run', [run(1), run(2, interrupted), run(2)]],
  ['runs without shards', [run(1, { plan: whole })]],
])('%s have no gap', (_, runs) => {
  expect(gapsAmongShards(runs)).toEqual([]);
});

test.each<[RegExp, ShardRun[]]>([
  [/shard 2 of 2 is missing/, [run(1), run(1)]],
  [/shard 2 of 2 did not finish/, [run(1), run(2, interrupted)]],
  [/shard 1 of 2 did not finish/, [run(1, { verdict: { error: 'no space' } }), run(2)]],
  [/no shard ran 1 step: "s2"/, [run(1), run(2, { outcome: 'not-run' })]],
  [/saw different.*"s2"/, [run(1), run(2, { outcome: 'not-tried', shard: { own: [] } })]],
])('reports %s', (summary, runs) => {
  expect(gapsAmongShards(runs)).toMatchObject([{ summary: expect.stringMatching(summary) }]);
});

test.each<[string, Changes]>([
  ['nodes', { plan: { nodes: 9 } }],
  ['the number of shards', { plan: { options: { 'sweep.shard': '2/3' } } }],
  ['the number of shards', { plan: { options: {} } }],
  ['option sweep.skip', { plan: { options: { 'sweep.shard': '2/2', 'sweep.skip': 'kill' } } }],
  ['the version of dsp', { verdict: { versions: { ...versions, dsp: '2' } } }],
])('refuses shards that differ in %s', (aspect, changes) => {
  expect(() => gapsAmongShards([run(1), run(2, changes)])).toThrow(`differ in ${aspect}`);
});
