import { expect, test } from 'vitest';
import { configSchema } from '../../../config/schema.ts';
import { settingsFromConfig } from '../../../config/settings.ts';
import type { Plan } from '../../../core/model/plan.ts';
import { builtIn } from '../../../run/plan/definitions.ts';
import { makePlan, resolvePlan } from '../../../run/plan/plan.ts';
import { clusterCatalogue } from '../../cluster/catalogue.ts';
import { plannedSteps } from '../../planner/plan-steps.ts';
import { assumedSystem } from '../../planner/system.ts';

function planned(system: string, changes: Partial<Plan> = {}) {
  const config = configSchema.parse({ system, runtime: 'docker', nemesis: ['sweep'], seed: '1' });
  const plan = { ...makePlan(settingsFromConfig(config), builtIn), ...changes };
  const resolved = resolvePlan(plan, builtIn);
  const { steps } = plannedSteps(clusterCatalogue, assumedSystem(plan, resolved));
  return {
    ids: steps.map((step) => step.name.id),
    families: resolved.nemeses.map(({ family }) => family),
  };
}

test('only a system with a write-ahead log gets a failing disk', () => {
  expect(planned('replicated-log').ids).toContain('failed-sync:one');
  const { ids, families } = planned('etcd');
  expect(ids).not.toContain('failed-sync:one');
  expect(families).not.toContain('disk-error');
});

test('--pattern adds the scenario of that pattern', () => {
  const given = { settings: [], pattern: 'lease' };
  expect(planned('etcd').ids).not.toContain('outlived-lease:leader');
  expect(planned('etcd', { given }).ids).toContain('outlived-lease:leader');
});

test.each([
  ['kill:all', 'flipped-bit:all'],
  ['disk-damage', 'flipped-bit:all'],
  ['clock-back', 'restart-in-past:all'],
  ['partition', 'lost-core:one'],
])('skipping %s skips %s', (skip, id) => {
  expect(planned('partitioned-store').ids).toContain(id);
  expect(planned('partitioned-store', { options: { 'sweep.skip': skip } }).ids).not.toContain(id);
});
