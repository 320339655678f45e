/**
 * The scenarios of this folder run only for a role that follows one of their patterns. Other
 * systems need not survive them, or would only spend time on them.
 */
import type { PatternName } from '../../../../nodes/patterns/registry.ts';
import type { Plan } from '../../../core/model/plan.ts';
import { declaredRolesIn } from '../../../core/model/seen-traffic.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { System } from '../../../core/seams/system.ts';
import { roleDeclarationOf } from '../../../run/events/declarations.ts';
import type { SweptSystem } from '../../planner/system.ts';

type Patterns = readonly PatternName[];

export const follows = (
  role: RoleNodes,
  { plan, resolved }: SweptSystem,
  wanted: Patterns,
): boolean =>
  role.external !== true &&
  anyRoleFollows(declaredRolesIn(role.name), resolved.system, plan, wanted);

export function anyRoleFollows(
  roleNames: readonly string[],
  system: System,
  { given }: Pick<Plan, 'given'>,
  wanted: Patterns,
): boolean {
  const declared = new Set(
    roleNames
      .filter((name) => Object.hasOwn(system.roles, name))
      .flatMap((name) => roleDeclarationOf(system, name, given?.pattern).patterns),
  );
  return wanted.some((pattern) => declared.has(pattern));
}
