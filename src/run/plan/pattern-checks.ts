/** Plans which invariants judge a system of servers, and which of its roles. */
import { observedInvariantsOf } from '../../../nodes/patterns/registry.ts';
import type { Plan } from '../../core/model/plan.ts';
import { type DeclaringSystem, roleDeclarationOf } from '../events/declarations.ts';

/**
 * A role that declares patterns itself must be judged by them. The system's patterns apply to all
 * other roles, of which some, such as a gateway, may have no events.
 */
export function patternChecksOf(
  system: DeclaringSystem,
  { given }: Pick<Plan, 'given'>,
): Required<Pick<Plan, 'invariants' | 'patternsByRole'>> {
  const byRole = new Map<string, readonly string[]>();
  const roles = Object.entries(system.roles).map(([name, role]) => {
    const { patterns, group = '' } = roleDeclarationOf(system, name, given?.pattern);
    return { patterns, group, declares: (role.patterns ?? role.logs) !== undefined };
  });
  for (const { patterns, group } of roles) {
    if (patterns.length === 0) continue;
    const key = roles.some((role) => role.declares && role.group === group) ? group : '';
    byRole.set(key, [...new Set([...(byRole.get(key) ?? []), ...patterns])]);
  }
  // `--pattern` reaches every role, but it is enough that the declaring ones have its events.
  if (byRole.size > 1 && !system.patterns?.length && system.logs === undefined) byRole.delete('');
  return {
    invariants: observedInvariantsOf([...byRole.values()].flat()).map(({ name }) => name),
    patternsByRole: Object.fromEntries(byRole),
  };
}
