/** Parses the JSON bodies of the HTTP API: objects with fields of known types. */
import { badRequestBody } from '../errors.ts';

const kinds = {
  text: { description: 'a string', accepts: (value: unknown) => typeof value === 'string' },
  boolean: {
    description: 'true or false',
    accepts: (value: unknown) => typeof value === 'boolean',
  },
  number: { description: 'a number', accepts: Number.isFinite },
  'whole number': { description: 'a whole number', accepts: Number.isSafeInteger },
} as const;

interface Values {
  readonly text: string;
  readonly boolean: boolean;
  readonly number: number;
  readonly 'whole number': number;
}

type Fields = Readonly<Record<string, keyof Values>>;
type FieldValues<F extends Fields> = { readonly [Name in keyof F]?: Values[F[Name]] };

/** Throws an ApiError for invalid JSON. */
export function parseApiBody(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    throw badRequestBody('it is not JSON');
  }
}

/**
 * The values of these fields in the object. Null counts as absent, and other fields are ignored.
 * Throws an ApiError for a value of another type.
 */
export function readBodyFields<const F extends Fields>(object: unknown, fields: F): FieldValues<F> {
  const values = jsonMembersOf(object);
  const present = Object.entries(fields).filter(([name]) => (values[name] ?? null) !== null);
  for (const [name, kind] of present)
    if (!kinds[kind].accepts(values[name]))
      throw badRequestBody(`${name} must be ${kinds[kind].description}`);
  return Object.fromEntries(present.map(([name]) => [name, values[name]])) as FieldValues<F>;
}

/** The members of an object; empty for null. Throws an ApiError for anything else. */
export function jsonMembersOf(object: unknown): Readonly<Record<string, unknown>> {
  if (typeof object !== 'object' || Array.isArray(object))
    throw badRequestBody('an object is expected');
  return (object ?? {}) as Readonly<Record<string, unknown>>;
}
