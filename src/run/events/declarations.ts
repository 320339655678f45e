/** Combines what a system, its roles and `--pattern` declare about patterns and their events. */
import { logMappings } from '../../../nodes/log-mappings/registry.ts';
import { eventLabels, observedInvariantsOf } from '../../../nodes/patterns/registry.ts';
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
  /** The others, which only show that a run has reached something. */
  readonly counted: readonly NamedMatcher[];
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
  return {
    patterns,
    mapping,
    traced: matchers.filter((each) => isTraced(each, patterns)),
    counted: matchers.filter((each) => !isTraced(each, patterns)),
    memberId: role.memberId ?? system.memberId,
    group: system.plannedRoles && (role.eventGroup ?? system.eventGroup ?? roleName),
  };
}

const mappingNamed = (name: string | undefined): LogMapping | undefined =>
  Object.entries<LogMapping>(logMappings).find(([each]) => each === name)?.[1];

/** The events that the invariants of these patterns read. */
export const eventsReadBy = (patterns: readonly string[]): readonly string[] =>
  observedInvariantsOf(patterns).flatMap(({ needs }) => Object.keys(needs.fields));

/** Any name may be used for something to reach, so a pattern's event must also supply fields. */
function isTraced(
  named: NamedMatcher,
  patterns: readonly string[],
): named is NamedMatcher<LineMatcher> {
  const { name, matcher } = named;
  if (patterns.length === 0 || 'file' in matcher || !eventLabels.has(name)) return false;
  if (matcher.fields !== undefined || groupNamesOf(matcher).length > 0) return true;
  return 'json' in matcher && eventsReadBy(patterns).includes(name);
}
