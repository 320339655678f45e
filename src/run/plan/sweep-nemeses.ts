/** Selects the nemeses that the steps of a sweep may use: all of its catalogue that work here. */
import { nemeses as builtInNemeses } from '../../../nemeses/registry.ts';
import type { Nemesis } from '../../core/seams/nemesis.ts';
import { missingCapabilities } from '../../runtimes/capabilities.ts';
import { unreachable, withinReach } from '../external/reach.ts';
import { clusterFamilies } from '../sweep/cluster/role-steps.ts';
import { sweepFamilies } from '../sweep/steps-faults.ts';
import { allNemesesOf, builtIn, type Definitions } from './definitions.ts';
import { suitsWorkload, whyInapplicable } from './families.ts';
import type { ResolvedPlan } from './resolved-plan.ts';
import { sweepsCluster } from './sweep-settings.ts';

type Swept = Omit<ResolvedPlan, 'nemeses'>;

export function sweepNemeses(swept: Swept, definitions: Definitions): readonly Nemesis[] {
  const { system, workload, runtime } = swept;
  const catalogue: readonly Nemesis[] = sweepsCluster(workload)
    ? clusterNemeses(swept, definitions)
    : sweepFamilies.map((family) => builtInNemeses[family]);
  return catalogue
    .filter(({ needs }) => missingCapabilities(runtime, system, needs).length === 0)
    .filter((nemesis) => suitsWorkload(nemesis, workload) && !unreachable(nemesis, system))
    .filter((nemesis) => whyInapplicable(nemesis, system) === undefined)
    .map((nemesis) => withinReach(nemesis, system));
}

/** dsp's faults for a cluster, the system's maintenance tasks, and the user's own nemeses. */
function clusterNemeses({ system, runtime, sweep }: Swept, definitions: Definitions): Nemesis[] {
  // Custom nemeses run the user's commands, which are not written for the built-in systems.
  const isBuiltIn = builtIn.systems[system.name] === definitions.systems[system.name];
  const ofSystem = Object.values(allNemesesOf(isBuiltIn ? builtIn : definitions))
    .filter((nemesis) => nemesis.drawFault !== undefined && !runtime.isVirtual)
    .filter(({ family }) => !clusterFamilies.some((each) => each === family));
  const faults = clusterFamilies
    .map((family): Nemesis => builtInNemeses[family])
    // A skipped nemesis is left out so that the nodes run without its tracer or its disks.
    .filter(({ family }) => sweep?.skip?.includes(family) !== true);
  return [...faults, ...ofSystem];
}
