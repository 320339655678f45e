/** Finds the rules that bring steps, the nodes that log their events, and those nodes' partners. */
import { eventsOfRule, type PlannedRule } from '../../../core/model/event-rules.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { usesEnv } from '../../../core/model/roles.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import { roleDeclarationOf } from '../../../run/events/declarations.ts';
import { isPlanned } from '../../../run/events/rule-watch.ts';
import { faultRolesOf, roleLinksOf, type SweptSystem } from '../../planner/system.ts';

export interface RuledNodes<Rule extends PlannedRule = PlannedRule> {
  readonly rule: Rule;
  /** The roles that log the rule's first event, and their nodes. */
  readonly roles: readonly RoleNodes[];
  readonly nodes: readonly NodeId[];
  /** The other roles that these call, and those that call them; the most writes first. */
  readonly callees: readonly RoleNodes[];
  readonly callers: readonly RoleNodes[];
  /** Of how many of the rule's lines the user has declared when they are logged. */
  readonly binding: 'none' | 'some' | 'all';
}

export function ruledNodesOf(system: SweptSystem): RuledNodes[] {
  const { plan, resolved, topology } = system;
  if (usesEnv(resolved.system)) return [];
  const declared = faultRolesOf(topology.roles)
    .filter(({ external }) => !external)
    .flatMap((role) => {
      const { rules, traced } = roleDeclarationOf(resolved.system, role.name, plan.given?.pattern);
      return rules
        .filter((rule) => isPlanned(plan, rule))
        .map((rule) => {
          const first = eventsOfRule(rule)[0]!;
          const isMapped = traced.some(({ name }) => name === first);
          return { rule, role, isMapped, isSeen: system.hasEvent?.(first, role) };
        });
    });
  return [...Map.groupBy(declared, ({ rule }) => rule.name).values()].flatMap((same) => {
    // A pattern's rule may get its events from JSON lines, which only the run shows.
    const candidates = [
      same.filter(({ isSeen }) => isSeen === true),
      same.filter(({ isMapped }) => isMapped),
      same.filter(({ isSeen }) => isSeen === undefined),
    ];
    const roles = candidates.find(({ length }) => length > 0)?.map(({ role }) => role);
    return roles ? [withPartners(same[0]!.rule, roles, system)] : [];
  });
}

function withPartners(
  rule: PlannedRule,
  roles: readonly RoleNodes[],
  system: SweptSystem,
): RuledNodes {
  const links = roleLinksOf(system).filter(({ from, to }) => from !== to);
  const isRuled = (name: string): boolean => roles.some((role) => role.name === name);
  const rolesAt = (near: 'from' | 'to', far: 'from' | 'to'): RoleNodes[] => {
    const used = links
      .filter((link) => isRuled(link[near]))
      .toSorted((a, b) => b.writes - a.writes);
    const names = [...new Set(used.map((link) => link[far]))];
    return names.flatMap((name) => system.topology.roles.filter((role) => role.name === name));
  };
  return {
    rule,
    roles,
    nodes: roles.flatMap(({ nodes }) => nodes),
    callees: rolesAt('from', 'to'),
    callers: rolesAt('to', 'from'),
    binding: bindingOf(rule, roles, system),
  };
}

function bindingOf(
  rule: PlannedRule,
  roles: readonly RoleNodes[],
  { plan, resolved }: SweptSystem,
): RuledNodes['binding'] {
  const matchers = roles
    .flatMap(({ name }) => roleDeclarationOf(resolved.system, name, plan.given?.pattern).traced)
    .filter(({ name }) => 'field' in rule && rule.events.includes(name));
  const { length } = matchers.filter(({ matcher }) => matcher.logged !== undefined);
  if (length === 0) return 'none';
  return length === matchers.length ? 'all' : 'some';
}
