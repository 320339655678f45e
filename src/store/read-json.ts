/**
 * Reads JSON files and checks them against their schemas, so that callers can rely on the types. A
 * schema's message completes "… must be": the error names the field, the expected value, and the
 * actual one.
 */
import { z } from 'zod';
import { dataError, messageOf } from '../core/errors.ts';
import { readText } from '../core/text/decode-text.ts';
import { shown } from '../core/text/shown.ts';

/** The content of the file at `path`; throws a data error that names file and field. */
export function readJson<T>(path: string, schema: z.ZodType<T>): T {
  let text: string;
  try {
    text = readText(path);
  } catch (cause) {
    throw dataError(`${path} cannot be read: ${messageOf(cause)}`, undefined, cause);
  }
  return parseJson(text, schema, path);
}

/** Like `readJson`, for a string. `location` names its file or line in errors. */
export function parseJson<T>(text: string, schema: z.ZodType<T>, location: string): T {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    throw dataError(`${location} is not JSON: ${messageOf(cause)}`, undefined, cause);
  }
  return checked(value, schema, location);
}

/** Validates a parsed value. Throws a data error that names the first invalid field. */
export function checked<T>(value: unknown, schema: z.ZodType<T>, location: string): T {
  const { data, error } = schema.safeParse(value, { reportInput: true });
  const issue = error?.issues[0];
  if (issue === undefined) return data as T;
  const field = issue.path.join('.');
  throw dataError(
    `${location}: ${field === '' ? 'it' : field} must be ${issue.message}`,
    `it is ${shown(issue.input)}`,
  );
}

export const text = z.string('a string');
export const stringList = z.array(text, 'a list of strings');
export const stringsByName = z.record(z.string(), text, 'an object of strings');
export const flag = z.boolean('true or false');
export const amount = z.number('a number, 0 or more').min(0, 'a number, 0 or more');
export const count = z.int('a whole number, 0 or more').min(0, 'a whole number, 0 or more');

export const oneOf = <const T extends readonly [string, ...string[]]>(...values: T) =>
  z.enum(values, `one of ${values.join(', ')}`);

/** An object. Unknown fields, such as those of a later version, are kept. */
export const object = <T extends z.core.$ZodLooseShape>(shape: T) =>
  z.looseObject(shape, 'an object');
