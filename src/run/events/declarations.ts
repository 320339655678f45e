/** Combines what a system, its roles and `--pattern` declare about patterns and their events. */
import { logMappings } from '../../../nodes/log-mappings/registry.ts';
import { eventLabels, observedInvariantsOf } from '../../../nodes/patterns/registry.ts';
import { present } from '../../core/data/present.ts';
import { eventsOfRule, type PlannedRule, plannedRule } from '../../core/model/event-rules.ts';
import type { Plan } from '../../core/model/plan.ts';
import { usesEnv } from '../../core/model/roles.ts';
import type { EventMatcher, EventSources } from '../../core/model/system-events.ts';
import type { LogMapping } from '../../core/seams/events.ts';
import type { System } from '../../core/seams/system.ts';
import { groupNamesOf, type LineMatcher } from './matcher.ts';

export type DeclaringSystem = Pick<System, 'roles' | 'plannedRoles'> & EventSources;

export interface NamedMatcher<Matcher = EventMatcher> {
  readonly name: string;
  readonly matcher: Matcher;
}

/** What applies to the nodes of one role. */
export interface RoleDeclaration {
  readonly patterns: readonly string[];
  readonly mapping: LogMapping | undefined;
  /** The matchers whose events go into the trace. */
  readonly traced: readonly NamedMatcher<LineMatcher>[];
  /** Those that no pattern reads, which show that a run has reached something. */
  readonly counted: readonly NamedMatcher[];
  /** The user's rules for these nodes, and those of their patterns. */
  readonly rules: readonly PlannedRule[];
  readonly memberId: EventSources['memberId'];
  readonly group: string | undefined;
}

/** The patterns whose events dsp has to observe. A demo has none: its nodes trace themselves. */
export function observedPatternsOf(
  system: DeclaringSystem,
  { given }: Pick<Plan, 'given'>,
): readonly string[] {
  if (usesEnv(system)) return [];
  const ofRoles = Object.keys(system.roles).flatMap(
    (role) => roleDeclarationOf(system, role, given?.pattern).patterns,
  );
  return [...new Set(ofRoles)];
}

/** A role's own settings replace the system's, and its `events` do so name by name. */
export function roleDeclarationOf(
  system: DeclaringSystem,
  roleName: string,
  addedPattern?: string,
): RoleDeclaration {
  const role = system.roles[roleName]!;
  const mapping = mappingNamed(role.logs ?? system.logs);
  const ofSystem = system.patterns?.length ? system.patterns : mapping?.patterns;
  const declared = role.patterns ?? ofSystem ?? [];
  const isExcluded = role.patterns?.length === 0;
  const patterns =
    addedPattern === undefined || isExcluded ? declared : [...declared, addedPattern];
  const matchers = Object.entries({ ...system.events, ...role.events }).flatMap(([name, listed]) =>
    [listed].flat().map((matcher) => ({ name, matcher })),
  );
  const group = groupOf(system, roleName);
  const own = userRulesOf(system).filter((rule) => (rule.group ?? group) === group);
  const ofPatterns = observedInvariantsOf(patterns).flatMap(({ rule }) => rule ?? []);
  const ruled = new Set(own.flatMap(eventsOfRule));
  const isRuled = ({ name, matcher }: NamedMatcher): boolean =>
    ruled.has(name) && !('file' in matcher);
  return {
    patterns,
    mapping,
    traced: matchers.filter(
      (each): each is NamedMatcher<LineMatcher> => isRuled(each) || isTraced(each, patterns),
    ),
    counted: matchers.filter((each) => !isTraced(each, patterns)),
    rules: [...own, ...ofPatterns],
    memberId: role.memberId ?? system.memberId,
    group,
  };
}

const groupOf = (system: DeclaringSystem, roleName: string): string | undefined =>
  system.plannedRoles && (system.roles[roleName]!.eventGroup ?? system.eventGroup ?? roleName);

/** The system's rules, and then those of its roles. */
export function userRulesOf(system: DeclaringSystem): PlannedRule[] {
  const planned = ({ rules = {} }: EventSources): PlannedRule[] =>
    Object.entries(rules).map(([name, rule]) => plannedRule(name, rule));
  const ofRoles = Object.entries(system.roles).flatMap(([name, role]) =>
    planned(role).map((rule) => Object.assign(rule, present({ group: groupOf(system, name) }))),
  );
  return [...planned(system), ...ofRoles];
}

const mappingNamed = (name: string | undefined): LogMapping | undefined =>
  Object.entries<LogMapping>(logMappings).find(([each]) => each === name)?.[1];

/** The events that the invariants of these patterns read. */
export const eventsReadBy = (patterns: readonly string[]): readonly string[] =>
  observedInvariantsOf(patterns).flatMap(({ needs }) => Object.keys(needs.fields));

/** Any name may be used for something to reach, so a pattern's event must also supply fields. */
function isTraced({ name, matcher }: NamedMatcher, patterns: readonly string[]): boolean {
  if (patterns.length === 0 || 'file' in matcher || !eventLabels.has(name)) return false;
  if (matcher.fields !== undefined || groupNamesOf(matcher).length > 0) return true;
  const needsNoField = Object.keys(eventLabels.get(name)!.fields).length === 0;
  return ('json' in matcher || needsNoField) && eventsReadBy(patterns).includes(name);
}
