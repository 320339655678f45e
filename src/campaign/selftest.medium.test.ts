import { describe, expect, test } from 'vitest';
import { patternNamed, patternNames } from '../../nodes/patterns/registry.ts';
import { configSchema } from '../config/schema.ts';
import { settingsFromConfig } from '../config/settings.ts';
import { builtIn } from '../run/plan/definitions.ts';
import { selftestOf } from './selftest.ts';

/** The plans of the correct systems when these bugs are searched for; by default all bugs. */
function rightPlans(...bug: readonly string[]) {
  const config = configSchema.parse({ runtime: 'sim', seed: '1', bug });
  const { right } = selftestOf(settingsFromConfig(config), { seeds: 1, rightSeeds: 1 }, builtIn);
  return right!.cells.map(({ plan }) => plan);
}

describe('the correct systems of a selftest', () => {
  test('run as each pattern asks for it, under each nemesis', () => {
    const plans = rightPlans();
    for (const name of patternNames) {
      const { system, workload, options = {}, nemeses } = patternNamed(name)!;
      const asked = plans.filter((plan) => plan.system === system && plan.workload === workload);
      // An option of a nemesis, `clock.target`, is only for runs with that nemesis.
      const own = asked.filter((plan) =>
        Object.entries(options).every(([option, value]) => {
          const [family, isOfNemesis] = option.split('.');
          const isFor = isOfNemesis === undefined || plan.nemeses.includes(family!);
          return plan.options[option] === (isFor ? value : undefined);
        }),
      );
      expect(own.map((plan) => plan.nemeses.join())).toEqual(expect.arrayContaining([...nemeses]));
    }
  });

  test('are only those of the patterns whose bugs are hunted', () => {
    const plans = rightPlans('version-vector/no-dots');
    expect(new Set(plans.map((plan) => `${plan.system} ${plan.workload}`))).toEqual(
      new Set(['quorum-store siblings']),
    );
    for (const plan of plans)
      expect(plan).toMatchObject({ bugs: [], options: { versions: 'vector' } });
  });
});
