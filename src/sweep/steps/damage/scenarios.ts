/** The steps that damage one node's disk. They run only where a system declares to survive that. */
import { isFilePattern } from '../../../core/faults/crash-point.ts';
import {
  fileDamages,
  survivableDamages,
  type FileDamageName,
  type SurvivableDamage,
} from '../../../core/faults/disk-damage.ts';
import { parsePlainId, stepName } from '../../../core/model/step-id.ts';
import { eachFile, largestFile, onceOnlyGroups } from '../../../core/model/sweep.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import { sweepSurvives } from '../../../run/plan/sweep-settings.ts';
import { promotionFaults } from '../../audit/promotion.ts';
import { defineStep, stepOfRole, type RoleStep } from '../../define-step.ts';
import { obstacleOf } from '../../planner/obstacles.ts';
import { survivesOneLoss, type SweptSystem } from '../../planner/system.ts';
import { impossible, type Obstacle } from '../../step-spec.ts';
import type { Step, StepDefinition } from '../../step.ts';
import { damageFiles } from './damage-files.ts';
import { returnWithEmptyDisk } from './empty-disk.ts';
import { stepsForEachFile } from './learn-files.ts';
import { hasRealServers, survives } from './survives.ts';

const killOfOne = { family: 'kill', target: 'follower' };

const common = (name: SurvivableDamage) =>
  ({
    name,
    group: onceOnlyGroups.damagedDisks,
    optionalFaults: promotionFaults,
    appliesTo: (role, { resolved }) =>
      role.external !== true &&
      hasRealServers(resolved) &&
      (survivesOneLoss(role) || survives(resolved, role.name, name)),
    whyNot: (role, system) => whyUnwanted(name, role, system),
  }) satisfies Partial<RoleStep>;

/** The empty disk comes first, while the others' files are whole. */
export const damageScenarios: readonly StepDefinition[] = [
  defineStep({
    ...common('empty-disk'),
    manual: {
      what: 'A node restarts on an empty disk, if the system declares that it `survives` that',
      page: 'docs/reference/disks.md#steps-that-damage-a-disk',
    },
    target: 'one',
    condition: 'a node is started on an empty disk',
    faults: [killOfOne],
    optionalFaults: [...promotionFaults, 'slow-link'],
    run: ({ controls, role }) => returnWithEmptyDisk(controls, role),
  }),
  ...fileDamages.map(fileSteps),
];

/**
 * `NAME:each-file` becomes a step for each kind of file when its turn has come, because snapshots
 * and further segments appear only during a run. That is at the end, so a longer sweep damages the
 * largest kind in its first round.
 */
function fileSteps(name: FileDamageName): StepDefinition {
  const ofFiles: RoleStep = {
    ...common(name),
    target: eachFile,
    manual: {
      ids: ['flipped-bit:FILES', 'truncated-file:FILES', 'removed-file:FILES'],
      what: 'One node restarts with [that damage](docs/reference/disks.md#steps-that-damage-a-disk) to FILES, if the system declares that it `survives` that',
      page: 'docs/reference/disks.md#steps-that-damage-a-disk',
    },
    condition: 'a node is started on a damaged file',
    faults: [{ family: 'disk-damage', target: 'one' }, killOfOne],
    seconds: 30,
    run: ({ controls, role, target }) => damageFiles(controls, role, name, target),
  };
  const definition = defineStep(ofFiles);
  const expanding = (general: Step, system: SweptSystem, kindsMax?: number): Step => ({
    ...general,
    expand: (environment) =>
      stepsForEachFile(general, system, environment, kindsMax, (pattern) => ({
        ...stepOfRole(ofFiles, system, general.role!, pattern),
        family: general.family,
      })),
  });
  const early = ({ role }: Step, system: SweptSystem): Step => ({
    ...stepOfRole(ofFiles, system, role!, largestFile),
    family: `${name} in ${role!.name}`,
  });
  return {
    ...definition,
    steps(system) {
      const general = definition.steps(system, []);
      const isLong = system.resolved.sweep!.depth !== 'first';
      const runnable = general.filter((step) => obstacleOf(step, system) === undefined);
      return [
        ...(isLong ? runnable : []).map((step) => expanding(early(step, system), system, 1)),
        ...general.map((step) => expanding(step, system)),
      ];
    },
    named(id, system, all) {
      const { parts, scope } = parsePlainId(id);
      const pattern = scope.at(-1) ?? '';
      // `flipped-bit:all` is the step of a pattern.
      if (!isFilePattern(pattern) || pattern === 'all') return undefined;
      const generalId = stepName(parts, ...scope.slice(0, -1), eachFile);
      const general = all.find((step) => step.kind === name && step.name.id === generalId);
      return general && stepOfRole(ofFiles, system, general.role!, pattern);
    },
  };
}

function whyUnwanted(
  name: SurvivableDamage,
  role: RoleNodes,
  { resolved }: SweptSystem,
): Obstacle | undefined {
  const undeclared = survivableDamages.filter((each) => !survives(resolved, role.name, each));
  if (undeclared.includes(name)) {
    const line = `survives: ['${undeclared.join("', '")}']`;
    const why = `a system need not survive this; if yours does, add ${line} to its promises, or use --option ${sweepSurvives}`;
    return { cause: 'unpromised', why };
  }
  if (name === 'flipped-bit') return undefined;
  if (!survivesOneLoss(role)) return impossible('it needs 3 replicas');
  const { depth, only } = resolved.sweep!;
  return name === 'empty-disk' ||
    depth === 'all' ||
    only ||
    resolved.system.declared?.survives?.includes(name)
    ? undefined
    : { cause: 'depth', why: 'it needs --depth all' };
}
