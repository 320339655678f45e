/** Refuses a rule that is incomplete, or that names an unknown event or field. */
import { checkerNames } from '../../../checkers/registry.ts';
import { eventLabels } from '../../../nodes/patterns/registry.ts';
import { usageError } from '../../core/errors.ts';
import {
  type EventRule,
  eventsOfRule,
  fieldsOfRule,
  keyWords,
  type PlannedRule,
  plannedRule,
} from '../../core/model/event-rules.ts';
import type { EventMatcher, EventSources } from '../../core/model/system-events.ts';
import type { System } from '../../core/seams/system.ts';
import { briefHint, nearestHint } from '../../core/text/nearest.ts';
import { groupNamesOf } from './matcher.ts';

/** By the setting that chooses a rule's kind, the settings that go with it. */
const forms = {
  neverDecreases: {
    needs: ['in', 'by'],
    may: ['as'],
    like: "in: 'promised', by: ['node', 'slot']",
  },
  neverChanges: { needs: ['in', 'by'], may: [], like: "in: 'decided', by: 'transaction'" },
  every: { needs: ['gets', 'by'], may: [], like: "gets: 'ended', by: ['node', 'transaction']" },
  oneAtATime: {
    needs: [],
    may: ['acts', 'until', 'by', 'onDemand'],
    like: "acts: 'job-started', until: 'released'",
  },
};

/** Every traced event has these. */
const stampFields = ['number', 'timeNs', 'event', 'seen'];

export function validateRules(system: System): void {
  const roles = Object.entries(system.roles);
  const names = new Set<string>();
  const validate = (path: string, { rules = {} }: EventSources, sources: EventSources[]): void => {
    for (const [name, rule] of Object.entries(rules)) {
      const rulePath = `${path}.rules.${name}`;
      validateName(rulePath, name, names);
      validateForm(rulePath, rule);
      validateEvents(rulePath, plannedRule(name, rule), [system, ...sources]);
    }
  };
  const path = `systems.${system.name}`;
  validate(path, system, Object.values(system.roles));
  for (const [name, role] of roles) {
    const joined = Object.values(system.roles).filter(
      ({ eventGroup = system.eventGroup }) =>
        eventGroup !== undefined && eventGroup === (role.eventGroup ?? system.eventGroup),
    );
    validate(`${path}.roles.${name}`, role, [role, ...joined]);
  }
}

function validateName(path: string, name: string, taken: Set<string>): void {
  if (!/^[a-z][a-z\d-]*$/.test(name))
    throw usageError(
      `${path}: the name may have only lowercase letters, digits and dashes`,
      'it becomes a part of the names of steps, such as cut-holder:one-leader',
    );
  if (taken.has(name) || checkerNames.includes(name))
    throw usageError(`${path}: another check has this name`, 'choose another');
  taken.add(name);
}

function validateForm(path: string, rule: EventRule): void {
  const given = Object.keys(rule);
  const [first, second] = Object.entries(forms).filter(([kind]) => given.includes(kind));
  if (first === undefined || second !== undefined)
    throw usageError(`${path} must have exactly one of ${Object.keys(forms).join(', ')}`);
  const [kind, { needs, may, like }] = first;
  const missing = needs.find((name) => !given.includes(name));
  if (missing !== undefined) throw usageError(`${path} lacks \`${missing}\``, `such as ${like}`);
  const foreign = given.find((name) => ![kind, ...needs, ...may].includes(name));
  if (foreign !== undefined)
    throw usageError(`${path}.${foreign} does not go with ${kind}`, `such as ${like}`);
}

function validateEvents(path: string, rule: PlannedRule, sources: readonly EventSources[]): void {
  const declared = sources.flatMap(({ events = {} }) => Object.entries(events));
  validateRoles(path, rule);
  for (const name of eventsOfRule(rule)) {
    const matchers = declared.filter(([each]) => each === name).flatMap(([, listed]) => listed);
    if (matchers.length === 0 && !eventLabels.has(name)) {
      const known = declared.map(([each]) => each);
      const hint = known.length > 0 ? briefHint(name, known, '`events`') : 'declare it in `events`';
      throw usageError(`${path}: the event ${name} is not declared`, hint);
    }
    if (matchers.some((matcher) => 'file' in matcher))
      throw usageError(`${path}: the event ${name} is a file, and a rule needs log lines`);
    for (const known of fieldListsOf(name, matchers)) {
      const unknown = fieldsOfRule(rule).find((field) => !known.includes(field));
      if (unknown !== undefined)
        throw usageError(
          `${path}: the event ${name} has no field ${unknown}`,
          `${nearestHint(unknown, [...known, ...keyWords])}; a field is a group, such as (?<${unknown}>\\w+)`,
        );
    }
  }
}

/** Checks what the events and the fields are used for. */
function validateRoles(path: string, rule: PlannedRule): void {
  const reserved = fieldsOfRule(rule).find((field) =>
    [...stampFields, ...keyWords].includes(field),
  );
  if (reserved !== undefined)
    throw usageError(`${path}: dsp uses the name ${reserved} itself`, 'rename the group');
  if ('field' in rule && rule.events.length === 0) throw usageError(`${path}.in names no event`);
  if ('field' in rule && rule.by.includes(rule.field))
    throw usageError(`${path}: ${rule.field} is also in \`by\`, so the rule could never fail`);
  if (rule.kind === 'every-gets' && (rule.ended.length === 0 || rule.ended.includes(rule.begun)))
    throw usageError(`${path}.gets must name other events than ${rule.begun}`);
  if (rule.kind !== 'one-at-a-time') return;
  if (rule.by.some((name) => keyWords.includes(name)))
    throw usageError(
      `${path}.by must name the lock, and holders are always compared between nodes`,
      'leave out node and process',
    );
  if (rule.acted.length === 0 && rule.released.length === 0)
    throw usageError(
      `${path} needs \`acts\` or \`until\`, or no line could show two holders`,
      `such as ${forms.oneAtATime.like}`,
    );
  if (rule.released.some((name) => name === rule.acquired || rule.acted.includes(name)))
    throw usageError(`${path}.until must name other events than oneAtATime and acts`);
}

/** For each source of the event, its fields. Those of a JSON line are unknown until it is read. */
function fieldListsOf(name: string, matchers: readonly EventMatcher[]): (readonly string[])[] {
  const label = eventLabels.get(name);
  if (label !== undefined) return [Object.keys({ ...label.fields, ...label.optional })];
  return matchers
    .filter((matcher) => 'log' in matcher)
    .map((matcher) => groupNamesOf(matcher).concat(Object.keys(matcher.fields ?? {})));
}
