/** Expressions that make a value of a schema from an action's `key` or `id`. */
import { Code } from '../typescript.ts';
import { textOf } from './document.ts';
import { allowsNumber } from './numbers.ts';
import { allowsText } from './pattern.ts';
import { choicesOf, isNumeric, numberIn, type Schema } from './schema.ts';

type Variable = 'key' | 'id' | 'prepared';

export class VariableCode extends Code {
  readonly variable: Variable;
  readonly form: 'number' | 'string' | 'uuid' | 'email';

  constructor(variable: Variable, form: VariableCode['form'], text: string) {
    super(text);
    this.variable = variable;
    this.form = form;
  }
}

/** A unique value that all clients of a key try to take. */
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

/** The greatest values that a field must allow. */
const greatest = { key: 5, id: 99_999_999 };

/** Undefined if the schema allows too few values, or only some that dsp cannot make. */
export function fromVariable(
  variable: keyof typeof greatest,
  schema: Schema,
  name = '',
): VariableCode | undefined {
  const { type = 'string', fields } = schema;
  const source = variable === 'key' && isReceiver.test(name) ? '(key % 5) + 1' : variable;
  const as = (form: VariableCode['form'], text: string) => new VariableCode(variable, form, text);
  if (choicesOf(schema).length > 0) return undefined;
  if (isNumeric(schema))
    return [1, greatest[variable]].every((value) => allowsNumber(schema, value))
      ? as('number', source)
      : undefined;
  if (type !== 'string') return undefined;
  const format = textOf(fields['format']) ?? formatByName(name, fields['example']) ?? 'string';
  if (format === 'uuid' && allowsText(schema, '00000000-0000-4000-8000-000000000001'))
    return as('uuid', `uuid(${source})`);
  if (format === 'email' && allowsText(schema, 'user1@example.com'))
    return as('email', `\`user\${${source}}@example.com\``);
  const length = Math.min(Math.ceil(numberIn(schema, 'minLength') ?? 0), 255);
  const extremes = ['1', String(greatest[variable])].map((text) => text.padStart(length, '0'));
  const isPlain = /^(string|text|decimal|u?int\d+)$/.test(format);
  if (!isPlain || !extremes.every((text) => allowsText(schema, text))) return undefined;
  return as('string', `String(${source})${length > 1 ? `.padStart(${length}, '0')` : ''}`);
}

/** The other end of a transfer, which must differ from the first. */
export const isReceiver = /^(to(?![a-z])|dest|target|receiver|recipient|payee)/;

function formatByName(name: string, example: unknown): string | undefined {
  if (/e-?mail(_?address)?$/i.test(name)) return 'email';
  const isUuid =
    typeof example === 'string' && /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(example);
  return isUuid || /uuid$/i.test(name) ? 'uuid' : undefined;
}

/** The `id` again, from the stored value that `read` evaluates to. */
export function idFrom({ form }: VariableCode, read: string): string {
  if (form === 'uuid') return `Number(${read}.slice(-12))`;
  return form === 'email' ? `parseInt(${read}.slice(4))` : `Number(${read})`;
}
