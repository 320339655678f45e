/** Says which values a field takes, for errors and for the reference. */
import { z } from 'zod';

type JsonSchema = z.core.JSONSchema.JSONSchema;

export const describeValues = (type: z.ZodType): string => wordsFor(z.toJSONSchema(type));

export const isRequired = (type: z.ZodType): boolean => !type.safeParse(undefined).success;

function wordsFor(schema: JsonSchema): string {
  const { title, anyOf, type, items, properties = {}, required = [] } = schema;
  if (title !== undefined) return title;
  if (anyOf !== undefined) return anyOf.map(wordsFor).join(', or ');
  const values = schema.const === undefined ? schema.enum : [schema.const];
  if (values !== undefined) return values.map((value) => `\`${String(value)}\``).join(', ');
  if (type === 'array') return `[ ${wordsFor(items as JsonSchema)}, … ]`;
  if (type === 'boolean') return '`true`, `false`';
  if (type === 'string') return 'a string';
  if (type !== 'object') return `a number${rangeOf(schema)}`;
  const names = Object.keys(properties).map((name) =>
    required.includes(name) ? name : `${name}?`,
  );
  return `\`{ ${names.join(', ')} }\``;
}

function rangeOf({ minimum, maximum, exclusiveMinimum }: JsonSchema): string {
  if (exclusiveMinimum !== undefined) return ` above ${exclusiveMinimum}`;
  if (minimum === undefined) return '';
  return maximum === undefined ? ` of at least ${minimum}` : ` from ${minimum} to ${maximum}`;
}
