/** A value that a schema probably accepts: its example, or else the plainest of its type. */
import { fieldsOf } from '../project-files.ts';
import type { Literal } from '../typescript.ts';
import { type ApiDocument, listOf, textOf } from './document.ts';
import { choicesOf, flattened, isNumeric, numberIn, type Schema } from './schema.ts';
import { fromVariable } from './variables.ts';

/** Schemas and YAML examples may contain themselves. */
const depthMax = 6;
const valuesMax = 100;
const exampleLengthMax = 200;
/** For an object that requires nothing, as in many generated files. */
const optionalMax = 8;

/** `walletId`, `from_account_id`: another object, which clients should share. */
export const isReference = (name: string): boolean => /[a-z\d](Id|ID)$|[_-]id$/.test(name);

/** Makes the values of one request, up to a limited size. */
export class Sampler {
  readonly #document: ApiDocument;
  #left = valuesMax;

  constructor(document: ApiDocument) {
    this.#document = document;
  }

  /** `given` is the part of an outer example that stands here. */
  value(schema: Schema, name = '', given?: unknown, depth = 0): Literal {
    if (depth > depthMax || (this.#left -= 1) < 0) return null;
    const { type, fields } = schema;
    const example =
      given ?? fields['example'] ?? listOf(fields['examples'])[0] ?? fields['default'];
    const key = isReference(name) ? fromVariable('key', schema, name) : undefined;
    if (key !== undefined && type !== undefined) return key;
    const isMapping = Object.keys(fieldsOf(example)).length > 0;
    if (type === 'object' || (type === undefined && isMapping))
      return this.#object(schema, fieldsOf(example), depth);
    if (type === 'array' || (type === undefined && Array.isArray(example))) {
      const item = flattened(this.#document, fields['items']);
      const length = Math.min(Math.max(numberIn(schema, 'minItems') ?? 1, 1), 3);
      if (depth >= depthMax - 1) return [];
      return Array.from({ length }, (_, i) => this.value(item, '', listOf(example)[i], depth + 1));
    }
    return scalarOf(schema, name, example);
  }

  #object(schema: Schema, example: Readonly<Record<string, unknown>>, depth: number): Literal {
    const { properties, required } = schema;
    const schemaOf = (name: string) => flattened(this.#document, properties.get(name));
    const isWritable = (name: string) => schemaOf(name).fields['readOnly'] !== true;
    const shown = Object.keys(example);
    const isPlain = (name: string) => depth < 2 || schemaOf(name).properties.size === 0;
    // The server usually assigns `id` and the dates.
    const optional = (
      shown.length > 0 ? shown : [...properties.keys()].slice(0, valuesMax).filter(isPlain)
    )
      .filter((name) => !/^_?id$|^(created|updated|deleted)_?at$/i.test(name) && isWritable(name))
      .slice(0, optionalMax);
    const names =
      required.size > 0 ? [...required].slice(0, valuesMax).filter(isWritable) : optional;
    const given = (name: string) => (Object.hasOwn(example, name) ? example[name] : undefined);
    return new Map(
      names
        .slice(0, Math.max(this.#left, 0))
        .map((name) => [name, this.value(schemaOf(name), name, given(name), depth + 1)]),
    );
  }
}

function scalarOf(schema: Schema, name: string, example: unknown): Literal {
  const { type } = schema;
  const choices = choicesOf(schema);
  const wanted = choices.length === 0 || choices.includes(example) ? example : choices[0];
  if (type === 'boolean') return wanted === true || wanted === 'true';
  if (isNumeric(schema)) {
    const number = Number(textOf(wanted) || Number.NaN);
    return Number.isFinite(number) ? number : leastNumber(schema);
  }
  if (type === undefined && (typeof wanted === 'boolean' || Number.isFinite(wanted)))
    return wanted as boolean | number;
  const text = textOf(wanted);
  return text !== undefined && text.length <= exampleLengthMax ? text : plainText(schema, name);
}

/** 1, if the bounds allow it. */
function leastNumber(schema: Schema): number {
  const minimum = numberIn(schema, 'minimum');
  // OpenAPI 3.0 has a flag where 3.1 has the bound.
  const above =
    schema.fields['exclusiveMinimum'] === true ? minimum : numberIn(schema, 'exclusiveMinimum');
  const least = Math.max(1, minimum ?? 1, (above ?? 0) + 1, numberIn(schema, 'multipleOf') ?? 1);
  return Math.min(least, numberIn(schema, 'maximum') ?? least);
}

const byFormat = new Map([
  ['date', '2030-01-01'],
  ['date-time', '2030-01-01T12:00:00Z'],
  ['time', '12:00:00'],
  ['duration', 'PT1H'],
  ['email', 'user@example.com'],
  ['uuid', '00000000-0000-4000-8000-000000000001'],
  ['uri', 'https://example.com/'],
  ['url', 'https://example.com/'],
  ['hostname', 'example.com'],
  ['ipv4', '192.0.2.1'],
  ['ipv6', '2001:db8::1'],
  ['byte', 'dGVzdA=='],
  ['password', 'Test-password-1'],
  ['int32', '1'],
  ['int64', '1'],
  ['decimal', '1'],
]);

export const plainestText = 'test';

function plainText(schema: Schema, name: string): string {
  const known = byFormat.get(textOf(schema.fields['format']) ?? name.toLowerCase());
  const length = Math.min(numberIn(schema, 'minLength') ?? 0, exampleLengthMax);
  return known ?? plainestText.padEnd(length, 't').slice(0, numberIn(schema, 'maxLength'));
}
