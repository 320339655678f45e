/** `dsp test --nemesis all`: one run for each cell that a campaign would have. */
import { patternNamed } from '../../nodes/patterns/registry.ts';
import { allNemeses, cellsOf } from '../campaign/cells.ts';
import type { CompleteConfig } from '../config/schema.ts';
import { settingsFromConfig } from '../config/settings.ts';
import { usageError } from '../core/errors.ts';
import type { Plan, SettingSources } from '../core/model/plan.ts';
import { triggerSettings } from '../run/plan/bug-settings.ts';
import type { Definitions } from '../run/plan/definitions.ts';
import { workloadsOfSystem } from './all-workloads.ts';
import { unavailableFamilies } from './campaign/unavailable-families.ts';
import { printMessage } from './output.ts';

interface Selection {
  readonly given: SettingSources;
  readonly pattern: string | undefined;
  readonly hasAllWorkloads: boolean;
}

/**
 * A plan for each nemesis that suits the system, and one for all of them together. Undefined unless
 * the configuration asks for `all`. The options of a demo's pattern and bugs go to the runs that
 * read them.
 */
export async function plansOfEveryNemesis(
  config: CompleteConfig,
  definitions: Definitions,
  { given, pattern = '', hasAllWorkloads }: Selection,
): Promise<readonly Plan[] | undefined> {
  if (!config.nemesis.includes(allNemeses)) return undefined;
  const unavailable = await unavailableFamilies(config.runtime);
  const workloads = hasAllWorkloads
    ? workloadsOfSystem(config.system, config.workload, definitions)
    : [config.workload];
  const cells = cellsOf(
    settingsFromConfig(config, given),
    {
      systems: new Map([[config.system, workloads]]),
      nemeses: [config.nemesis],
      without: [...unavailable.keys()],
      defaultOptions: {
        ...patternNamed(pattern)?.options,
        ...triggerSettings(config.bug, config.runtime)?.option,
      },
      workloadSource: 'chosen',
    },
    definitions,
  );
  for (const [family, why] of unavailable)
    printMessage(`${family} is left out unless named: ${why}`);
  if (cells.length === 0)
    throw usageError(
      `--nemesis ${allNemeses}: no nemesis suits ${config.system} with --runtime ${config.runtime}`,
      '--nemesis none',
    );
  return cells.map(({ plan }) => plan);
}
