import { expect, test } from 'vitest';
import { configSchema } from '../config/schema.ts';
import { settingsFromConfig } from '../config/settings.ts';
import type { Plan } from '../core/model/plan.ts';
import { builtIn } from '../run/plan/definitions.ts';
import { makePlan } from '../run/plan/plan.ts';
import { easedRun, plannedRuns } from './campaign.ts';
import { cellsOf, type MatrixEntries } from './cells.ts';

function drawn(entries: Partial<MatrixEntries>, count: number, config: object = {}): Plan[] {
  const settings = settingsFromConfig(configSchema.parse({ runtime: 'sim', seed: '1', ...config }));
  const matrix: MatrixEntries = {
    systems: new Map([['replicated-log', ['register']]]),
    nemeses: [['all']],
    workloadSource: 'default',
    ...entries,
  };
  const cells = cellsOf(settings, matrix, builtIn, () => true);
  return Array.from(plannedRuns({ cells, seeds: { first: '1', count } }), ({ plan }) => plan);
}

const workloadsOf = (plans: readonly Plan[]) => new Set(plans.map(({ workload }) => workload));

test('the cells of one seed share the workloads, and draw different options', () => {
  const plans = drawn({}, 1);
  expect(workloadsOf(plans).size).toBeGreaterThanOrEqual(8);
  expect(new Set(plans.map(({ options }) => JSON.stringify(options))).size).toBe(plans.length);
});

test('a workload that was given, or that a planted bug needs, stays', () => {
  const nemeses = [['kill']];
  for (const workloadSource of ['chosen', 'configured'] as const)
    expect(workloadsOf(drawn({ nemeses, workloadSource }, 20))).toEqual(new Set(['register']));
  expect(workloadsOf(drawn({ nemeses }, 20, { bug: ['quorum/half-is-enough'] })).size).toBe(1);
});

test('a slow disk is the most frequent partner of a power loss, and a given family has none', () => {
  const pairs = drawn({}, 100).filter(({ nemeses }) => nemeses.length === 2);
  const partners = pairs.flatMap(({ nemeses }) => (nemeses.includes('power-loss') ? nemeses : []));
  const counts = [...Map.groupBy(partners, String).values()].toSorted(
    (a, b) => b.length - a.length,
  );
  expect(counts.slice(0, 2).map(([name]) => name)).toEqual(['power-loss', 'slow-disk']);
  expect(drawn({ nemeses: [['kill']] }, 20).every(({ nemeses }) => nemeses.length === 1)).toBe(
    true,
  );
});

test.each(['replicated-log', 'partitioned-store', 'gossip'])(
  'every plan that is drawn for %s is the one that its flags would make',
  (system) => {
    const systems = new Map([[system, [builtIn.systems[system]!.workload ?? 'register']]]);
    for (const plan of drawn({ systems }, 3)) expect(makePlan(plan, builtIn)).toEqual(plan);
  },
);

test('a run is eased by losing its second family and its short time, and nothing else', () => {
  const all = drawn({}, 3);
  const short = all.find((plan) => plan.nemeses.length === 2 && plan.timeLimitSeconds === 10)!;
  const plan = { ...short, nemeses: short.nemeses.slice(0, 1), timeLimitSeconds: 30 };
  const cell = { name: 'cell', plan, variation: { place: 0 } };
  expect(easedRun({ cell, plan: short })?.plan).toEqual(plan);
  expect(easedRun({ cell, plan })).toBeUndefined();
});
