/** The nemeses that a sweep has only for a rule. */
import type { Plan } from '../../../core/model/plan.ts';
import { usesEnv } from '../../../core/model/roles.ts';
import { roleDeclarationOf } from '../../../run/events/declarations.ts';
import type { Swept } from '../../../run/plan/resolved-plan.ts';
import { heldWrites } from './holder-steps.ts';

export function familiesOfRules(
  { system, runtime }: Swept,
  { given }: Pick<Plan, 'given'>,
): string[] {
  if (usesEnv(system) || runtime.isVirtual) return [];
  const hasHolder = Object.keys(system.roles)
    .flatMap((role) => roleDeclarationOf(system, role, given?.pattern).rules)
    .some(({ kind }) => kind === 'one-at-a-time');
  return hasHolder ? [heldWrites] : [];
}
