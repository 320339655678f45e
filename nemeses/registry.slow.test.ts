import { describe, expect, test } from 'vitest';
import { replicatedLog } from '../nodes/replicated-log/system.ts';
import { scaled } from '../test/support/size.ts';
import { builtIn } from '../src/run/plan/definitions.ts';
import { configSchema } from '../src/config/schema.ts';
import { settingsFromConfig } from '../src/config/settings.ts';
import { isNemesis } from '../src/core/history/entry.ts';
import { makePlan } from '../src/run/plan/plan.ts';
import { familiesOf } from '../src/run/plan/families.ts';
import { judgeSimulated, simulate } from '../src/run/simulate.ts';

const families = familiesOf('sim', 'program', replicatedLog);
const each = families.map((family) => [family, [family]] as const);
const all = [...each, ['all of them together', families] as const];

/** A simulated run at the default settings, and its verdict. */
async function run(nemesis: readonly string[], given: object = {}) {
  const config = configSchema.parse({ runtime: 'sim', seed: '1', nemesis, ...given });
  const plan = makePlan(settingsFromConfig(config), builtIn);
  const simulated = await simulate(plan, builtIn);
  return { simulated, verdict: await judgeSimulated(plan, simulated) };
}

describe('a simulated run of the right parts', () => {
  test.each(all)('is valid under %s, and every fault is installed and healed', async (_, names) => {
    const { simulated, verdict } = await run(names);
    expect(verdict).toMatchObject({ verdict: 'valid' });
    const reports = simulated.history.entries.filter(
      ({ process, type }) => isNemesis(process) && type !== 'invoke',
    );
    expect(new Set(reports.map(({ process }) => process)).size).toBe(names.length);
    // Together with kill and pause a fault may find its targets gone, or a node may be killed while
    // it is being restarted.
    if (names.length === 1)
      expect(new Set(reports.map(({ type }) => type))).toEqual(new Set(['ok']));
  });
});

test.each([3, 4, 7])('the right parts pass in clusters of %i nodes too', async (nodes) => {
  for (let seed = 1; seed <= scaled(1); seed++)
    expect((await run(families, { nodes, seed: `${seed}` })).verdict).toMatchObject({
      verdict: 'valid',
    });
});

test('a part that acknowledges before it has synced passes a kill, and is found by a power loss', async () => {
  const bug = ['write-ahead-log/ack-before-fsync'];
  expect((await run(['kill'], { bug })).verdict).toMatchObject({ verdict: 'valid' });
  expect((await run(['power-loss'], { bug })).verdict).toMatchObject({
    verdict: 'invalid',
    kind: 'safety',
  });
});
