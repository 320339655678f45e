/**
 * Generates expressions that turn an action's `key` or `id` into a value that a schema accepts,
 * such as `uuid(id)`. `key` is shared between clients so that they collide; `id` is unique in the
 * run.
 */
import { RawCode } from '../typescript.ts';
import { scalarString } from './document.ts';
import { allowsNumber } from './numbers.ts';
import { allowsString } from './pattern.ts';
import { choicesOf, isNumeric, numericKeyword, type FlatSchema } from './schema.ts';

/** `prepared` holds the objects that the workload created before the load. */
type Variable = 'key' | 'id' | 'prepared';

/** An expression that depends on one of an action's variables. */
export class VariableCode extends RawCode {
  readonly variable: Variable;
  readonly form: 'number' | 'string' | 'uuid' | 'email';

  constructor(variable: Variable, form: VariableCode['form'], text: string) {
    super(text);
    this.variable = variable;
    this.form = form;
  }
}

/**
 * A value for a unique field that depends on `key`, so that all clients of a key compete for it.
 */
export class ContestedCode extends VariableCode {
  constructor({ form, text }: VariableCode) {
    super('key', form, text.replace(/\bid\b/, 'key'));
  }
}

/** The definition of `uuid`, for a configuration that uses it. */
export const uuidLine =
  "const uuid = (n: number) => `00000000-0000-4000-8000-${String(n).padStart(12, '0')}`;";

/** `prepare` fills unique fields with numbers above this one. */
export const preparedIdBase = 90_000_000;

/** The largest value of each variable, which the field's schema must allow. */
const greatest = { key: 5, id: 99_999_999 };

/**
 * An expression that derives a value for the field `name` from the variable. Returns undefined if
 * the schema allows too few values, or requires a format that dsp cannot generate.
 */
export function fromVariable(
  variable: keyof typeof greatest,
  schema: FlatSchema,
  name = '',
): VariableCode | undefined {
  const { type = 'string', fields } = schema;
  // The receiver of a transfer gets the next of the keys 1 to 5, so that it differs from the
  // sender.
  const source = variable === 'key' && isReceiver.test(name) ? '(key % 5) + 1' : variable;
  const codeOf = (form: VariableCode['form'], text: string) =>
    new VariableCode(variable, form, text);
  if (choicesOf(schema).length > 0) return undefined;
  if (isNumeric(schema))
    return [1, greatest[variable]].every((value) => allowsNumber(schema, value))
      ? codeOf('number', source)
      : undefined;
  if (type !== 'string') return undefined;
  const format =
    scalarString(fields['format']) ?? formatByName(name, fields['example']) ?? 'string';
  if (format === 'uuid' && allowsString(schema, '00000000-0000-4000-8000-000000000001'))
    return codeOf('uuid', `uuid(${source})`);
  if (format === 'email' && allowsString(schema, 'user1@example.com'))
    return codeOf('email', `\`user\${${source}}@example.com\``);
  // A plain string is the number, padded with zeros to the minimum length. The schema must allow
  // the smallest and the largest.
  const length = Math.min(Math.ceil(numericKeyword(schema, 'minLength') ?? 0), 255);
  const extremes = ['1', String(greatest[variable])].map((text) => text.padStart(length, '0'));
  const isPlain = /^(string|text|decimal|u?int\d+)$/.test(format);
  if (!isPlain || !extremes.every((text) => allowsString(schema, text))) return undefined;
  return codeOf('string', `String(${source})${length > 1 ? `.padStart(${length}, '0')` : ''}`);
}

/** Matches the name of a transfer's receiver, which must differ from the sender. */
export const isReceiver = /^(to(?![a-z])|dest|target|receiver|recipient|payee)/;

function formatByName(name: string, example: unknown): string | undefined {
  if (/e-?mail(_?address)?$/i.test(name)) return 'email';
  const isUuid =
    typeof example === 'string' && /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(example);
  return isUuid || /uuid$/i.test(name) ? 'uuid' : undefined;
}

/**
 * The inverse of `fromVariable`: code that recovers the `id` from the expression `read`. It is the
 * last 12 digits of a UUID, and follows `user` in an email address.
 */
export function idFrom({ form }: VariableCode, read: string): string {
  if (form === 'uuid') return `Number(${read}.slice(-12))`;
  return form === 'email' ? `parseInt(${read}.slice(4))` : `Number(${read})`;
}
