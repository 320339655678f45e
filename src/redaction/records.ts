/** Redacts dsp's own records, such as marks and verdicts, and keeps their structure. */
import { keepCitedValues } from './captured-values.ts';
import { redactor } from './current.ts';
import { placeholders } from '../core/text/secret-placeholder.ts';
import type { Redactor } from './redactor.ts';

/** The fields that programs compare, which must therefore never change. */
export const identifierFields =
  /^(?:name|action|node|from|to|f|type|checker|verdict|seed|replay|recheck)$/;

/**
 * Field names do not make a value secret here: in `{ secrets: 'running' }`, `secrets` is a node.
 */
export function redactRecord<T>(record: T): T {
  keepCitedValues(record);
  return redactField(record, '') as T;
}

/** Redacts a record from a run's files, which may have the placeholders of another process. */
export function redactStored<T>(record: T): T {
  redactor().skipPlaceholdersIn(JSON.stringify(record));
  return redactRecord(record);
}

/** Within a finding's `details`, which may be the user's data, field names do count. */
function redactField(value: unknown, name: string, isDetail = false): unknown {
  if (typeof value === 'string') {
    if (identifierFields.test(name)) return value;
    if (isDetail) return redactor().data(value, redactor().names.secrecyOf(name));
    return name === 'title' || name === 'scope' ? redactTitle(value) : redactor().text(value);
  }
  if (typeof value !== 'object' || value === null || 'toJSON' in value) return value;
  if (Array.isArray(value)) return value.map((item) => redactField(item, name, isDetail));
  const fields = Object.entries(value).map(([key, field]) => [
    key,
    redactField(field, key, isDetail || key === 'details'),
  ]);
  return Object.fromEntries(fields);
}

/** A title must be the same in every run, so a secret becomes `_`, like any other value in it. */
export const redactTitle = (title: string, by: Redactor = redactor()): string =>
  by
    .text(title)
    // Titles join neighbouring values, as in `user1:password`.
    .replaceAll(/(?:\b_[\s.,:/+]+)?(\[secret-\d+\])(?:[\s.,:/+]+(?:_\b|\[secret-\d+\]))*/g, '$1')
    .replaceAll(placeholders, '_');
