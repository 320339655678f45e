/** Checks the fields of an observed event against its label, and converts them to their types. */
import { eventLabels } from '../../../nodes/patterns/registry.ts';
import { numberIn } from '../../core/event-rules/numbers.ts';
import {
  eventsOfRule,
  fieldsOfRule,
  type PlannedRule,
  type ValueRule,
} from '../../core/model/event-rules.ts';
import { briefHint } from '../../core/text/nearest.ts';
import { primitiveText } from './log-line.ts';
import { withEscapedBytes } from './raw-bytes.ts';

/** An event whose fields have their types. Nodes still have the names that the source uses. */
export interface ParsedEvent {
  readonly name: string;
  readonly fields: Readonly<Record<string, string | number>>;
  readonly shard: string | undefined;
}

/** Looks up the raw value of a field. */
export type FieldValues = (field: string) => unknown;

/** The field that names an event's shard. */
export const groupField = 'group';

/** Fields that a source may leave out. */
export const fieldDefaults: Readonly<Record<string, string>> = {
  reason: 'no reason given',
  scope: '',
};

export const eventNameHint = (name: string): string =>
  briefHint(name.slice(0, 100), [...eventLabels.keys()], 'docs/guides/events.md');

/** Throws an error that says what is wrong, without the value: the caller quotes the line. */
export function parseEvent(
  name: string,
  valueOf: FieldValues,
  rules: readonly PlannedRule[] = [],
): ParsedEvent {
  const label = eventLabels.get(name);
  if (label === undefined) return parseCustomEvent(name, valueOf, rules);
  const fields: Record<string, string | number> = {};
  for (const field in label.fields) {
    const value = valueOf(field) ?? fieldDefaults[field];
    if (value === undefined) throw new Error(`${name} lacks the field ${field}`);
    fields[field] = converters[label.fields[field]!](value, `${field} of ${name}`);
  }
  for (const field in label.optional) {
    const value = valueOf(field) ?? undefined;
    if (value !== undefined)
      fields[field] = converters[label.optional[field]!](value, `${field} of ${name}`);
  }
  const shard = valueOf(groupField) ?? '';
  return { name, fields, shard: stringFrom(shard, `${groupField} of ${name}`) || undefined };
}

/** An event with a name of the user's choice has the fields that its rules read. */
function parseCustomEvent(
  name: string,
  valueOf: FieldValues,
  all: readonly PlannedRule[],
): ParsedEvent {
  const rules = all.filter((rule) => eventsOfRule(rule).includes(name));
  if (rules.length === 0) throw new Error(`no pattern has this event (${eventNameHint(name)})`);
  const fields: Record<string, string> = {};
  for (const rule of rules) {
    const isOptional = (field: string): boolean =>
      'generation' in rule && field === rule.generation;
    for (const field of [
      ...fieldsOfRule(rule),
      ...('generation' in rule ? [rule.generation] : []),
    ]) {
      const value = valueOf(field) ?? undefined;
      if (value !== undefined) fields[field] = stringFrom(value, `${field} of ${name}`);
      else if (!isOptional(field)) throw new Error(`${name} lacks the field ${field}`);
    }
    if (rule.kind === 'never-decreases') requireNumber(rule, fields[rule.field], name);
  }
  return { name, fields, shard: undefined };
}

function requireNumber(
  { field, notation }: ValueRule,
  text: string | undefined,
  event: string,
): void {
  if (numberIn(text, notation === 'parts' ? notation : 'decimal') !== undefined) return;
  const hint = numberIn(text, 'parts') ? "; compare it part by part with `as: 'parts'`" : '';
  throw new Error(`${field} of ${event} is not a number${hint}`);
}

const converters = { number: numberFrom, string: stringFrom, node: stringFrom, id: idFrom };

function idFrom(value: unknown, subject: string): number | string {
  const text = stringFrom(value, subject);
  return numberForm.test(text) && Number.isSafeInteger(Number(text)) ? Number(text) : text;
}

const numberForm = /^(?:-?\d+(?:\.\d+)?(?:e[+-]?\d+)?|0x[\da-f]+)$/i;

function numberFrom(value: unknown, subject: string): number {
  if (!numberForm.test(primitiveText(value) ?? '')) throw new Error(`${subject} is not a number`);
  const number = Number(value);
  if (Math.abs(number) > Number.MAX_SAFE_INTEGER)
    throw new Error(`${subject} is too large to compare exactly (2^53 or more)`);
  return number;
}

function stringFrom(value: unknown, subject: string): string {
  const text = primitiveText(value);
  if (text === undefined) throw new Error(`${subject} is not a string`);
  return withEscapedBytes(text);
}
