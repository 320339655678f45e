/**
 * Generates the request body of an action. One field is "marked" with the action's unique `id`, so
 * that a `once` check can later find the action's effect in the stored data.
 */
import type { Literal } from '../typescript.ts';
import { type ApiDocument, scalarString } from './document.ts';
import type { LinkedValues } from './links.ts';
import type { ApiBody } from './operations.ts';
import { isReference, Sampler } from './sample.ts';
import { flattenSchema } from './schema.ts';
import { isIdempotencyKey } from './selection.ts';
import { ContestedCode, fromVariable, type VariableCode } from './variables.ts';

export interface SampleBody {
  readonly value: Literal;
  /** The field that holds the `id`. */
  readonly marked?: { readonly name: string; readonly code: VariableCode };
  readonly hasIdempotencyKey: boolean;
}

/** Fields for which a server would refuse a second request with the same value. */
const mustBeUnique = /^(e-?mail|user_?name|login|slug|sku)$/i;
/** Fields that count as unique only if the OpenAPI file hints at it. */
const mayBeUnique = /^(name|title|code|key|handle)$/i;

/** Names of fields that are probably stored unchanged and can carry the `id`, best first. */
const markers = [
  /^(id|uuid|(external|request|client|merchant|order)?_?(ref|reference)|(external|request)_?id)$/i,
  mustBeUnique,
  /^(name|title|label|description|note|memo|text|message|content|comment|body|value)$/i,
  /^(amount|price)(_?(in_?)?(cents|minor))?$/i,
  /name$/i,
];

/**
 * Generates a sample body, and puts the action's `id` into its unique fields, its idempotency key
 * and the marked field.
 *
 * `linked` supplies the fields that refer to prepared objects. `mayConflict` means that the
 * operation may respond that the object exists. With `collides`, unique fields depend on the `key`
 * that clients share instead, so that clients of one key compete for them.
 */
export function sampleBody(
  document: ApiDocument,
  body: ApiBody,
  linked: LinkedValues,
  { collides, mayConflict }: Readonly<Record<'collides' | 'mayConflict', boolean>>,
): SampleBody {
  const schema = flattenSchema(document, body.schema);
  const isEmpty = schema.type === undefined && body.example === undefined;
  const sample = isEmpty
    ? new Map()
    : new Sampler(document, linked).value(schema, '', body.example);
  if (!(sample instanceof Map)) return { value: sample, hasIdempotencyKey: false };
  const value = new Map<string, Literal>(sample as ReadonlyMap<string, Literal>);
  // The fields whose schema accepts a value derived from the `id`.
  const fillable = [...schema.properties].flatMap(([name, fieldSchema]) => {
    if (value.has(name) && linked(name) !== undefined) return [];
    const field = flattenSchema(document, fieldSchema);
    const code = field.fields['readOnly'] === true ? undefined : fromVariable('id', field, name);
    const isDeclaredUnique =
      mayConflict || /\bunique\b/i.test(scalarString(field.fields['description']) ?? '');
    const isUnique = mustBeUnique.test(name) || (isDeclaredUnique && mayBeUnique.test(name));
    // An optional `id` is assigned by the server.
    return code === undefined || (name === 'id' && !value.has(name))
      ? []
      : [{ name, code, isUnique }];
  });
  const unique = fillable.filter(({ name, isUnique }) => isUnique && value.has(name));
  // A contested field cannot also carry the `id`. `sent` are the candidates that the sample has.
  const candidates = fillable.filter((each) => !collides || !unique.includes(each));
  const sent = candidates.filter(({ name }) => value.has(name));
  const firstMatch = (fields: typeof candidates, patterns: readonly RegExp[]) =>
    patterns.map((pattern) => fields.find(({ name }) => pattern.test(name))).find(Boolean);
  const idempotencyKey = candidates.find(({ name }) => isIdempotencyKey(name));
  // Mark a field with a well-known name, preferably one that is sent anyway. Failing that, mark the
  // idempotency key, or any sent field of free text.
  const marked =
    firstMatch(sent, markers) ??
    firstMatch(
      candidates,
      markers.filter((pattern) => pattern !== mustBeUnique),
    ) ??
    idempotencyKey ??
    sent.find(({ name, code }) => code.form !== 'number' && !isReference(name) && isFreeText(name));
  for (const { name, code } of unique) value.set(name, collides ? new ContestedCode(code) : code);
  for (const field of [idempotencyKey, marked]) if (field) value.set(field.name, field.code);
  return { value, ...(marked && { marked }), hasIdempotencyKey: idempotencyKey !== undefined };
}

/** False for fields that servers validate, even if the OpenAPI file does not say so. */
const isFreeText = (name: string): boolean =>
  !/currency|country|status|state|type|kind|date|time|password|url|phone|role/i.test(name);
