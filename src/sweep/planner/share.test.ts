import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scaled } from '../../../test/support/size.ts';
import { configSchema } from '../../config/schema.ts';
import { settingsFromConfig } from '../../config/settings.ts';
import { builtIn } from '../../run/plan/definitions.ts';
import { makePlan, resolvePlan } from '../../run/plan/plan.ts';
import { clusterCatalogue } from '../cluster/catalogue.ts';
import type { StepSpec } from '../step-spec.ts';
import { budgetOfShard, budgetOfSweep, originOf } from '../steps/points/budgets.ts';
import type { PointFault } from '../steps/points/point-fault.ts';
import { parsePointStep } from '../steps/points/point-names.ts';
import { plannedSteps } from './plan-steps.ts';
import { Share } from './share.ts';
import { assumedSystem } from './system.ts';

// Containers can be planned on any host.
const settings = { system: 'etcd', runtime: 'docker', nodes: 3, nemesis: ['sweep'] };
const etcd = makePlan(settingsFromConfig(configSchema.parse(settings)), builtIn);

/** Each shard has another seed. */
function sharded(of: number, options: Record<string, string> = {}) {
  const plan = { ...etcd, options: { ...options, 'sweep.shard': `1/${of}` } };
  const cluster = assumedSystem(plan, resolvePlan(plan, builtIn));
  const shares = Array.from({ length: of }, (_, i) => {
    return new Share(
      clusterCatalogue,
      { ...cluster, plan: { ...plan, seed: `${i}` } },
      { index: i + 1, of },
    );
  });
  return { cluster, shares, steps: plannedSteps(clusterCatalogue, cluster).steps };
}

const idOf = (step: StepSpec): string => step.name.id;
const many = sharded(12);
const stepNamed = (id: string) => many.steps.find((step) => idOf(step) === id);
const learned = (id: string): PointFault =>
  parsePointStep(id, (source) => stepNamed(source)?.source)!;

test('a step that all shards plan has one owner, and no step has two, whatever they observe', async () => {
  const view = fc.record({
    hasLeader: fc.boolean(),
    used: fc.subarray([...many.cluster.topology.links]),
  });
  const someIds = fc.subarray(many.steps.map(idOf), { minLength: 1 }).map(String);
  const optionSets = fc.oneof(
    fc.record({ 'sweep.depth': fc.constantFrom('first', 'reduced', 'all') }),
    fc.record({ 'sweep.skip': someIds }),
    fc.record({ 'sweep.only': someIds.map((ids) => `${ids},before-sync:wal,first-start`) }),
  );
  await fc.assert(
    fc.property(fc.array(view, { minLength: 1, maxLength: 6 }), optionSets, (views, options) => {
      const { cluster, shares } = sharded(views.length, options);
      const parts = views.map(({ hasLeader, used }, index) => {
        const { steps } = plannedSteps(clusterCatalogue, {
          ...cluster,
          used,
          hasLeader: () => hasLeader,
        });
        const { own } = shares[index]!.divided(steps);
        expect(shares[index]!.stepsToRun(steps).map(idOf)).toEqual(
          expect.arrayContaining([...own]),
        );
        return { own, planned: new Set(steps.map(idOf)) };
      });
      const owned = parts.flatMap(({ own }) => own);
      const common = parts.map(({ planned }) => planned).reduce((a, b) => a.intersection(b));
      expect(new Set(owned).size).toBe(owned.length);
      expect([...common.difference(new Set(owned))]).toEqual([]);
      expect(shares.filter(({ hasFirstStart }) => hasFirstStart)).toHaveLength(1);
    }),
    { numRuns: scaled(120) },
  );
});

const shownBy = [
  ['before-sync:wal', 'surge+kill:all'],
  ['before-sync:wal@torn+start+after-truncate:wal', 'surge+kill:all'],
  ['start+fail-read:wal', 'slow-kill:all'],
  ['stop+after-unlink:lock', 'restart:all'],
  ['election+before-sync:vote', 'pause:leader'],
  ['catch-up:follower+after-rename:snap', 'catch-up:follower'],
  ['defragment+after-rename:db', 'defragment'],
  ['defragment+after-rename:db@zeros+start+after-unlink:tmp', 'defragment'],
] as const;

test.each(shownBy)('the point %s belongs to the shard that runs %s', (point, step) => {
  const owners = many.shares.filter((share) => share.hasPointsOf(originOf(learned(point))));
  expect(owners.map((share) => share.stepsToRun(many.steps).map(idOf))).toEqual([
    expect.arrayContaining([step, 'kill:leader', 'kill:all']),
  ]);
});

test('the shards together spend a little more on points than one sweep', () => {
  const points = shownBy.map(([id]) => learned(id));
  const total = many.shares
    .map((share) => points.filter((step) => share.hasPointsOf(originOf(step))))
    .reduce((sum, own) => sum + budgetOfShard(own, 'reduced'), 0);
  expect(total / budgetOfSweep(points, 'reduced')).toBeCloseTo(1.2, 1);
});

test('a step follows those whose measurements it needs, and a spare shard runs nothing', () => {
  const only = 'kill:leader,kill:all,partition:one,compact,compact+kill';
  const { shares, steps } = sharded(5, { 'sweep.only': only });
  expect(shares.map((share) => share.stepsToRun(steps).map(idOf).join()).toSorted()).toEqual([
    '',
    'kill:leader',
    'kill:leader,compact,compact+kill',
    'kill:leader,kill:all',
    'kill:leader,partition:one',
  ]);
});
