/** The combinations that have a name of their own, and are planned with every seed. */
import { defineStep, type RoleStep } from '../../define-step.ts';
import { hasPeerLinks, survivesOneLoss } from '../../planner/system.ts';
import type { StepDefinition } from '../../step.ts';
import { nameOf, type Combination } from './combinations.ts';
import { definitionOf } from './definition.ts';
import { quietRestart } from './endings.ts';
import { kill } from './faults.ts';
import { catchingUp, justElected } from './situations.ts';

type NamedCombination = Pick<RoleStep, 'name' | 'group' | 'family'> & {
  readonly parts: Combination;
};

export const namedCombinations: readonly NamedCombination[] = [
  {
    name: 'kill-successor',
    parts: [justElected, kill, quietRestart],
    group: 'elections',
    family: 'successions',
  },
  {
    name: 'catch-up+kill',
    parts: [catchingUp, kill, quietRestart],
    group: 'catch-up',
    family: 'catch-up',
  },
];

export const [killOfSuccessor, killInCatchUp] = namedCombinations.map(({ parts, ...names }) =>
  defineStep({
    ...definitionOf(parts),
    ...names,
    manual: {
      what: `The [composed step](docs/reference/sweep-steps.md#composed-steps) \`${nameOf(parts)}\``,
      condition: definitionOf(parts).condition!,
    },
    columns: 'faults',
    appliesTo: (role) => hasPeerLinks(role) && survivesOneLoss(role),
    // They cut off at most a follower, which loses no write in any system.
    whyNot: () => undefined,
  }),
) as [StepDefinition, StepDefinition];
