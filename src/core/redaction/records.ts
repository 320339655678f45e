/** Redacts dsp's own records, such as marks and verdicts, and keeps their structure. */
import { redactor } from './current.ts';
import { placeholders } from './placeholder.ts';
import type { Redactor } from './redactor.ts';

/** Programs compare these. */
const identifiers = /^(?:name|action|node|from|to|f|type|checker|verdict|seed|replay|recheck)$/;

/** Field names do not count here: in `{ secrets: 'running' }`, `secrets` is a node. */
export const redactRecord = <T>(record: T): T => redactField(record, '') as T;

function redactField(value: unknown, name: string): unknown {
  if (typeof value === 'string') {
    if (identifiers.test(name)) return value;
    return name === 'title' ? redactTitle(value) : redactor().text(value);
  }
  if (typeof value !== 'object' || value === null || 'toJSON' in value) return value;
  if (Array.isArray(value)) return value.map((item) => redactField(item, name));
  const fields = Object.entries(value).map(([key, field]) => [key, redactField(field, key)]);
  return Object.fromEntries(fields);
}

/** A title is the same in every run, so it has `_` for a secret as for any other value. */
export const redactTitle = (title: string, by: Redactor = redactor()): string =>
  by.text(title).replaceAll(placeholders, '_');
