/** Refuses unknown names of patterns, mappings, events and fields before anything starts. */
import { types } from 'node:util';
import { logMappings } from '../../../nodes/log-mappings/registry.ts';
import {
  eventLabels,
  observedInvariantsOf,
  patternNames,
} from '../../../nodes/patterns/registry.ts';
import { usageError } from '../../core/errors.ts';
import type { EventSources } from '../../core/model/system-events.ts';
import type { System } from '../../core/seams/system.ts';
import { nearest, nearestHint } from '../../core/text/nearest.ts';
import { roleDeclarationOf, eventsReadBy, type NamedMatcher } from './declarations.ts';
import { eventNameHint, fieldDefaults, groupField } from './event-fields.ts';
import { groupNamesOf, type LineMatcher } from './matcher.ts';
import { validateRules } from './validate-rules.ts';

export function validateEventSources(system: System, addedPattern: string | undefined): void {
  const systemPath = `systems.${system.name}`;
  validateNames(systemPath, system);
  validateRules(system);
  validateLogged(system, addedPattern);
  for (const [roleName, role] of Object.entries(system.roles)) {
    const rolePath = `${systemPath}.roles.${roleName}`;
    validateNames(rolePath, role);
    const { patterns, traced, counted } = roleDeclarationOf(system, roleName, addedPattern);
    const pathOf = ({ name }: NamedMatcher): string =>
      `${role.events?.[name] ? rolePath : systemPath}.events.${name}`;
    for (const each of traced) if (eventLabels.has(each.name)) validateFields(pathOf(each), each);
    const misnamed = counted
      .filter(({ name }) => !traced.some((each) => each.name === name))
      .find((each) => isMisnamed(each, patterns));
    if (misnamed !== undefined)
      throw usageError(
        `${pathOf(misnamed)}: no pattern has this event`,
        eventNameHint(misnamed.name),
      );
  }
}

/** `logged` on an event that nothing holds a node to would only seem to make the run stricter. */
function validateLogged(system: System, addedPattern: string | undefined): void {
  const roles = Object.keys(system.roles).map((name) =>
    roleDeclarationOf(system, name, addedPattern),
  );
  const ofRules = roles
    .flatMap(({ rules }) => rules)
    .flatMap((rule) => ('field' in rule ? rule.events : []));
  const ofPatterns = observedInvariantsOf(roles.flatMap(({ patterns }) => patterns)).flatMap(
    ({ needs }) => needs.binding ?? [],
  );
  const binding = new Set([...ofRules, ...ofPatterns]);
  const idle = roles
    .flatMap(({ traced, counted }) => counted.concat(traced))
    .find(({ name, matcher }) => 'logged' in matcher && matcher.logged && !binding.has(name));
  if (idle !== undefined)
    throw usageError(
      `systems.${system.name}: \`logged\` has no effect on the event ${idle.name}`,
      'remove it, or name the event in a rule with neverDecreases or neverChanges',
    );
}

function validateNames(path: string, { patterns = [], logs, memberId }: EventSources): void {
  requireKnown(patterns, patternNames, (name) => `${path}.patterns: ${name} is not known`);
  if (logs !== undefined)
    requireKnown([logs], Object.keys(logMappings), () => `${path}.logs: ${logs} is not known`);
  if (types.isRegExp(memberId) && !groupNamesOf({ log: memberId }).includes('id'))
    throw usageError(`${path}.memberId has no group named id`, String.raw`/my id is (?<id>\w+)/`);
}

/** Whether a matcher under a free name was evidently meant for an event of the patterns. */
function isMisnamed({ name, matcher }: NamedMatcher, patterns: readonly string[]): boolean {
  if ('file' in matcher || eventLabels.has(name)) return false;
  if (matcher.fields !== undefined) return true;
  const read = eventsReadBy(patterns);
  const groups = groupNamesOf(matcher);
  if (read.some((event) => fieldsOf(event).some((field) => groups.includes(field)))) return true;
  const similar = nearest(name, read);
  const isTypo = similar !== undefined && Math.abs(similar.length - name.length) <= 2;
  return isTypo && (groups.length > 0 || 'json' in matcher);
}

const fieldsOf = (event: string): readonly string[] => Object.keys(eventLabels.get(event)!.fields);

function validateFields(path: string, { name, matcher }: NamedMatcher<LineMatcher>): void {
  if (name === 'started') throw usageError(`${path}: dsp records this event itself`, 'remove it');
  const { optional = {} } = eventLabels.get(name)!;
  const allowed = [...fieldsOf(name), ...Object.keys(optional), groupField];
  const groups = groupNamesOf(matcher);
  const configured = Object.keys(matcher.fields ?? {});
  const rules = Object.values(matcher.fields ?? {});
  const sources = rules.flatMap((rule) => (typeof rule === 'object' ? [rule.from] : []));
  requireKnown(configured, allowed, (field) => `${path}.fields: the event has no field ${field}`);
  if ('log' in matcher)
    requireKnown(sources, groups, (group) => `${path}.fields: log has no group named ${group}`);
  // A function may use any group.
  if (!rules.some((rule) => typeof rule === 'function'))
    requireKnown(
      groups,
      [...allowed, ...sources],
      (group) => `${path}: the group ${group} is not a field of the event`,
    );
  // The members of a JSON line are not known until it is read.
  if ('json' in matcher) return;
  const supplied = new Set([...groups, ...configured, ...Object.keys(fieldDefaults)]);
  const missing = fieldsOf(name).find((field) => !supplied.has(field));
  if (missing !== undefined)
    throw usageError(
      `${path} lacks the field ${missing}`,
      `add a group (?<${missing}>…), or fields: { ${missing}: … }`,
    );
}

function requireKnown(
  names: readonly string[],
  known: readonly string[],
  messageFor: (name: string) => string,
): void {
  const unknown = names.find((name) => !known.includes(name));
  if (unknown === undefined) return;
  throw usageError(messageFor(unknown), known.length > 0 ? nearestHint(unknown, known) : undefined);
}
