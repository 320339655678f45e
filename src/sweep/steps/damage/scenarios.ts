/** The steps that damage one node's disk. They run only where a system declares to survive that. */
import {
  type FileDamageName,
  fileDamages,
  type SurvivableDamage,
  survivableDamages,
} from '../../../core/faults/disk-damage.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import { sweepSurvives } from '../../../run/plan/sweep-settings.ts';
import type { SweptRun } from '../scenario.ts';
import type { Scenario } from '../script.ts';
import { survivesOneLoss } from '../../planner/catalogue.ts';
import { damageFiles } from './damage-files.ts';
import { returnWithEmptyDisk } from './empty-disk.ts';
import { hasRealServers, survives } from './survives.ts';

export const damageGroup = 'damaged disks';
/** The target of a step that stands for one step per kind of file. */
export const eachFile = 'each-file';

const killOfOne = { family: 'kill', target: 'follower' };

const common = (name: SurvivableDamage) =>
  ({
    name,
    group: damageGroup,
    appliesTo: (role, { resolved }) =>
      role.external !== true &&
      hasRealServers(resolved) &&
      (survivesOneLoss(role) || survives(resolved, role.name, name)),
    whyUnwanted: (role, run) => whyUnwanted(name, role, run),
  }) satisfies Partial<Scenario>;

export const fileScenario = (name: FileDamageName, pattern: string): Scenario => ({
  ...common(name),
  target: pattern,
  condition: 'a node is started on a damaged file',
  faults: [{ family: 'disk-damage', target: 'one' }, killOfOne],
  run: ({ controls, role }) => damageFiles(controls, role, name, pattern),
});

/** The empty disk comes first, while the others' files are whole. */
export const damageScenarios: readonly Scenario[] = [
  {
    ...common('empty-disk'),
    target: 'one',
    condition: 'a node is started on an empty disk',
    faults: [killOfOne],
    run: ({ controls, role }) => returnWithEmptyDisk(controls, role),
  },
  ...fileDamages.map((name) => fileScenario(name, eachFile)),
];

function whyUnwanted(
  name: SurvivableDamage,
  role: RoleNodes,
  { plan, resolved }: SweptRun,
): string | undefined {
  const undeclared = survivableDamages.filter((each) => !survives(resolved, role.name, each));
  if (undeclared.includes(name)) {
    const line = `survives: ['${undeclared.join("', '")}']`;
    return `a system need not survive this; if yours does, add ${line} to its ${plan.roles ? 'role' : 'definition'}, or use --option ${sweepSurvives}`;
  }
  if (name === 'flipped-bit') return undefined;
  if (!survivesOneLoss(role)) return 'it needs 3 replicas';
  const { depth, only } = resolved.sweep!;
  return name === 'empty-disk' || depth === 'all' || only ? undefined : 'it needs --depth all';
}
