/** The body of an action's request, with the action's `id` in a field where `once` can find it. */
import type { Literal } from '../typescript.ts';
import { type ApiDocument, textOf } from './document.ts';
import type { Linked } from './links.ts';
import type { Body } from './operations.ts';
import { isReference, Sampler } from './sample.ts';
import { flattened } from './schema.ts';
import { isIdempotencyKey } from './selection.ts';
import { ContestedCode, fromVariable, type VariableCode } from './variables.ts';

export interface SampleBody {
  readonly value: Literal;
  /** The field that holds the `id`. */
  readonly marked?: { readonly name: string; readonly code: VariableCode };
  readonly hasIdempotencyKey: boolean;
}

/** A second request with the same value would be refused. */
const mustBeUnique = /^(e-?mail|user_?name|login|slug|sku)$/i;
const mayBeUnique = /^(name|title|code|key|handle)$/i;

/** Fields that are stored as they come, the likeliest first. */
const markers = [
  /^(id|uuid|(external|request|client|merchant|order)?_?(ref|reference)|(external|request)_?id)$/i,
  mustBeUnique,
  /^(name|title|label|description|note|memo|text|message|content|comment|body|value)$/i,
  /^(amount|price)(_?(in_?)?(cents|minor))?$/i,
  /name$/i,
];

/** If it `collides`, its unique fields depend only on the key. */
export function sampleBody(
  document: ApiDocument,
  body: Body,
  linked: Linked,
  { collides, mayConflict }: Readonly<Record<'collides' | 'mayConflict', boolean>>,
): SampleBody {
  const schema = flattened(document, body.schema);
  const isEmpty = schema.type === undefined && body.example === undefined;
  const sample = isEmpty
    ? new Map()
    : new Sampler(document, linked).value(schema, '', body.example);
  if (!(sample instanceof Map)) return { value: sample, hasIdempotencyKey: false };
  const value = new Map<string, Literal>(sample as ReadonlyMap<string, Literal>);
  const fillable = [...schema.properties].flatMap(([name, written]) => {
    if (value.has(name) && linked(name) !== undefined) return [];
    const field = flattened(document, written);
    const code = field.fields['readOnly'] === true ? undefined : fromVariable('id', field, name);
    const isDeclared = mayConflict || /\bunique\b/i.test(textOf(field.fields['description']) ?? '');
    const isUnique = mustBeUnique.test(name) || (isDeclared && mayBeUnique.test(name));
    // The server assigns an `id` that is optional.
    return code === undefined || (name === 'id' && !value.has(name))
      ? []
      : [{ name, code, isUnique }];
  });
  const unique = fillable.filter(({ name, isUnique }) => isUnique && value.has(name));
  const candidates = fillable.filter((each) => !collides || !unique.includes(each));
  const sent = candidates.filter(({ name }) => value.has(name));
  const firstOf = (fields: typeof candidates, patterns: readonly RegExp[]) =>
    patterns.map((pattern) => fields.find(({ name }) => pattern.test(name))).find(Boolean);
  const key = candidates.find(({ name }) => isIdempotencyKey(name));
  const marked =
    firstOf(sent, markers) ??
    firstOf(
      candidates,
      markers.filter((pattern) => pattern !== mustBeUnique),
    ) ??
    key ??
    sent.find(({ name, code }) => code.form !== 'number' && !isReference(name) && isFreeText(name));
  for (const { name, code } of unique) value.set(name, collides ? new ContestedCode(code) : code);
  for (const field of [key, marked]) if (field) value.set(field.name, field.code);
  return { value, ...(marked && { marked }), hasIdempotencyKey: key !== undefined };
}

/** Servers check such fields, also where the file does not say so. */
const isFreeText = (name: string): boolean =>
  !/currency|country|status|state|type|kind|date|time|password|url|phone|role/i.test(name);
