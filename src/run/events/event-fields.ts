/** Checks the fields of an observed event against its label, and converts them to their types. */
import { eventLabels } from '../../../nodes/patterns/registry.ts';
import { briefHint } from '../../core/text/nearest.ts';
import { primitiveText } from './log-line.ts';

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
  briefHint(name.slice(0, 100), [...eventLabels.keys()], 'docs/guides/patterns.md');

/** Throws an error that says what is wrong, without the value: the caller quotes the line. */
export function parseEvent(name: string, valueOf: FieldValues): ParsedEvent {
  const label = eventLabels.get(name);
  if (label === undefined) throw new Error(`no pattern has this event (${eventNameHint(name)})`);
  const fields: Record<string, string | number> = {};
  for (const field in label.fields) {
    const value = valueOf(field) ?? fieldDefaults[field];
    if (value === undefined) throw new Error(`${name} lacks the field ${field}`);
    const convert = label.fields[field] === 'number' ? numberFrom : stringFrom;
    fields[field] = convert(value, `${field} of ${name}`);
  }
  const shard = valueOf(groupField) ?? '';
  return { name, fields, shard: stringFrom(shard, `${groupField} of ${name}`) || undefined };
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
  return text;
}
