/** Plans which invariants judge a system of servers, and which of its roles. */
import { etcd } from '../../../nodes/etcd/system.ts';
import { observedInvariantsOf, patternNamed } from '../../../nodes/patterns/registry.ts';
import type { Plan } from '../../core/model/plan.ts';
import { eventsOfRule, hasSteps, type PlannedRule } from '../../core/model/event-rules.ts';
import type { CheckerSpec } from '../../core/seams/checker.ts';
import type { System } from '../../core/seams/system.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { runsOn } from '../clients/session-calls.ts';
import { type DeclaringSystem, roleDeclarationOf, userRulesOf } from '../events/declarations.ts';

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

/**
 * For each declared pattern that clients judge, a workload that does so and that the system can
 * run. A pattern without one is left out.
 */
export function patternWorkloadsOf(
  patterns: readonly string[],
  system: System,
  workloads: readonly Workload[],
): Record<string, string> {
  const possible = workloads.filter((each) => runsOn(each, system));
  const judging = patterns.flatMap((name) => {
    const { judgedBy, workload: usual } = patternNamed(name)!;
    const names = possible
      .filter((each) => each.checks({}).some(({ checker }) => judgedBy?.checkers.includes(checker)))
      .map((each) => each.name);
    return names.length === 0 ? [] : [[name, names.includes(usual) ? usual : names[0]!] as const];
  });
  return Object.fromEntries(judging);
}

/** Whether it is the check with which a workload of actions says that it has no other. */
export const checksNothing = ({ options }: CheckerSpec): boolean =>
  options?.['checksNothing'] === true;

/** A run must not pass because its only checks are rules that had no data. */
export function plannedRulesOf(system: System, ofWorkload: readonly CheckerSpec[]): PlannedRule[] {
  const required = ofWorkload.some(checksNothing) ? ({ isRequired: true } as const) : {};
  return userRulesOf(system).map((rule) => Object.assign(rule, required));
}

/**
 * A pattern's rule counts as declared once the user has mapped its first event. A pattern that only
 * a shipped mapping or dsp's own etcd brings is left to the check `patterns`.
 */
export function mustJudgeOf(
  system: System,
  { given }: Pick<Plan, 'given'>,
): NonNullable<Plan['mustJudge']> {
  const roles = Object.keys(system.roles).map((name) =>
    roleDeclarationOf(system, name, given?.pattern),
  );
  const mapped = roles.flatMap(({ rules, traced }) =>
    rules.filter(
      (rule) => hasSteps(rule) && traced.some(({ name }) => name === eventsOfRule(rule)[0]),
    ),
  );
  const sources = system.patterns === etcd.patterns ? [] : [system, ...Object.values(system.roles)];
  const listed = sources.flatMap(({ patterns = [] }) => patterns);
  return {
    rules: [...new Set([...userRulesOf(system), ...mapped].map(({ name }) => name))],
    patterns: [...new Set([...listed, ...(given?.pattern === undefined ? [] : [given.pattern])])],
  };
}
