/** Selects the nemeses that the steps of a sweep may use: all of its catalogue that work here. */
import { memberChangeNemesis } from '../../../nemeses/member-change/nemesis.ts';
import { nemeses as builtInNemeses, type NemesisName } from '../../../nemeses/registry.ts';
import type { Plan } from '../../core/model/plan.ts';
import { rulesOf } from '../../core/model/rules.ts';
import type { Nemesis } from '../../core/seams/nemesis.ts';
import { hasNameFaults, missingCapabilities } from '../../runtimes/capabilities.ts';
import { damagesFiles } from '../../cluster-sweep/damage/survives.ts';
import { familiesOfPatterns } from '../../cluster-sweep/scenarios/patterns/families.ts';
import { clusterFamilies } from '../../cluster-sweep/steps/catalogue.ts';
import { unreachable, withinReach } from '../external/reach.ts';
import { sweepFamilies } from '../../services/sweep/steps-faults.ts';
import { allNemesesOf, builtIn, type Definitions } from './definitions.ts';
import { suitsWorkload, whyInapplicable } from './families.ts';
import type { ResolvedPlan } from './resolved-plan.ts';
import { sweepsCluster } from './sweep-settings.ts';
import { usageError } from '../../core/errors.ts';
import { nearestHint } from '../../core/text/nearest.ts';

type Swept = Omit<ResolvedPlan, 'nemeses'>;

export function sweepNemeses(
  swept: Swept,
  definitions: Definitions,
  plan: Pick<Plan, 'rules' | 'given'>,
): Pick<ResolvedPlan, 'nemeses' | 'unsweptNemeses'> {
  const { system, workload, runtime } = swept;
  const rules = rulesOf(plan);
  // Custom nemeses run the user's commands, which are not written for the built-in systems.
  const isBuiltIn = builtIn.systems[system.name] === definitions.systems[system.name];
  const ofSystem = isBuiltIn && !swept.sweep?.isOneScenario ? builtIn : definitions;
  const catalogue: readonly Nemesis[] = sweepsCluster(workload, swept.sweep)
    ? clusterNemeses(
        swept,
        ofSystem,
        rules.patternScenarios ? familiesOfPatterns(system, plan) : [],
      )
    : sweepFamilies.map((family) => builtInNemeses[family]);
  const nemeses = catalogue
    .filter(({ family }) => family !== 'upgrade' || rules.provesSteps)
    .filter((nemesis) => rules.followsTraffic || !hasNameFaults(nemesis))
    .filter(({ needs }) => missingCapabilities(runtime, system, needs).length === 0)
    .filter((nemesis) => suitsWorkload(nemesis, workload) && !unreachable(nemesis, system))
    .filter((nemesis) => whyInapplicable(nemesis, system) === undefined)
    .map((nemesis) => withinReach(nemesis, system));
  if (rules.patternScenarios && changesMembers(swept, nemeses)) nemeses.push(memberChangeNemesis);
  const unsweptNemeses = Object.values(allNemesesOf(ofSystem))
    .filter((nemesis) => nemesis.custom !== undefined && !unreachable(nemesis, system))
    .map(({ family }) => family)
    .filter((name) => !nemeses.some(({ family, custom }) => family === name && custom));
  return { nemeses, unsweptNemeses };
}

const changesMembers = (
  { system, workload, runtime }: Swept,
  others: readonly Nemesis[],
): boolean =>
  sweepsCluster(workload) &&
  !runtime.isVirtual &&
  Object.values(system.roles).some(({ membership }) => membership !== undefined) &&
  others.every(({ family }) => family !== memberChangeNemesis.family);

/** dsp's faults for a cluster, the system's maintenance tasks, and the user's own nemeses. */
function clusterNemeses(
  swept: Swept,
  definitions: Definitions,
  ofPatterns: readonly NemesisName[],
): Nemesis[] {
  const { runtime, sweep } = swept;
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
