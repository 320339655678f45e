/** The nemeses from which the steps of a cluster's sweep are built. */
import { nemeses as builtInNemeses, type NemesisName } from '../../../nemeses/registry.ts';
import type { Plan } from '../../core/model/plan.ts';
import { rulesOf } from '../../core/model/rules.ts';
import type { Nemesis } from '../../core/seams/nemesis.ts';
import type { Swept } from '../../run/plan/resolved-plan.ts';
import { hasNameFaults } from '../../runtimes/capabilities.ts';
import { damagesFiles } from '../steps/damage/survives.ts';
import { familiesOfPatterns } from '../steps/patterns/families.ts';
import { clusterFamilies } from '../planner/catalogue.ts';
import { allNemesesOf, type Definitions } from '../../run/plan/definitions.ts';
import { usageError } from '../../core/errors.ts';
import { nearestHint } from '../../core/text/nearest.ts';

/** dsp's faults for a cluster, the system's maintenance tasks, and the user's own nemeses. */
export function clusterNemeses(
  swept: Swept,
  definitions: Definitions,
  plan: Pick<Plan, 'rules' | 'given'>,
): Nemesis[] {
  const { system, runtime, sweep } = swept;
  const ofPatterns = rulesOf(plan).patternScenarios ? familiesOfPatterns(system, plan) : [];
  const ofDamage: NemesisName[] = damagesFiles(swept) ? ['disk-damage'] : [];
  const all = Object.values(allNemesesOf(definitions));
  // Configurations that predate dsp's faults of names may have their own under the same names.
  const isReplaced = (nemesis: Nemesis): boolean =>
    hasNameFaults(nemesis) && all.some(({ family, custom }) => custom && family === nemesis.family);
  const catalogue = [...new Set([...clusterFamilies, ...ofPatterns, ...ofDamage])]
    .map((family): Nemesis => builtInNemeses[family])
    .filter((nemesis) => !isReplaced(nemesis));
  const ofSystem = all
    .filter((nemesis) => nemesis.drawFault !== undefined && !runtime.isVirtual)
    .filter(({ family }) => !catalogue.some((each) => each.family === family));
  const skipped = sweep?.skip ?? [];
  const faults = catalogue
    // A skipped nemesis is left out so that the nodes run without its tracer or its disks.
    .filter(({ family }) => !skipped.includes(family))
    .filter(
      ({ needs }) => !(needs.includes('disks.crash-points') && skipped.includes('crash-point')),
    );
  const usual = [...faults, ...ofSystem];
  const further = nemesesOfScenarios(swept, all).filter(
    ({ family }) => !skipped.includes(family) && !usual.some((each) => each.family === family),
  );
  return [...usual, ...further];
}

function nemesesOfScenarios({ sweep }: Swept, all: readonly Nemesis[]): Nemesis[] {
  const names = all.map(({ family }) => family);
  const needed = sweep?.scenarios?.flatMap(({ name, needs }) => {
    const wrong = needs?.faults?.find((family) => !names.includes(family));
    if (wrong === undefined) return needs?.faults ?? [];
    throw usageError(
      `scenario ${name} needs ${wrong}, which is not a nemesis`,
      nearestHint(wrong, names),
    );
  });
  return all.filter(({ family }) => needed?.includes(family));
}
