/**
 * Validates a checker's options, which come as data from a flag, a file or another thread. Unknown
 * options and wrong types are refused.
 */
import { usageError } from '../../src/core/errors.ts';
import { nearestHint } from '../../src/core/text/nearest.ts';
import { atom, type Atom } from '../linearizability/models/values.ts';

export type RawCheckerOptions = Readonly<Record<string, unknown>>;

/** Reads one option; throws a `usage` error for an invalid value. */
export type OptionReader<T> = (checker: string, name: string, value: unknown) => T;

type ParsedOptions<Readers extends Readonly<Record<string, OptionReader<unknown>>>> = {
  readonly [Name in keyof Readers]?: ReturnType<Readers[Name]>;
};

/** Parses each option with the reader of the same name. */
export function readCheckerOptions<Readers extends Readonly<Record<string, OptionReader<unknown>>>>(
  checker: string,
  options: RawCheckerOptions,
  readers: Readers,
): ParsedOptions<Readers> {
  const names = Object.keys(readers);
  const entries = Object.entries(options).map(([name, value]) => {
    if (!names.includes(name))
      throw usageError(
        `the checker ${checker} has no option ${name}`,
        names.length === 0 ? 'it takes none' : nearestHint(name, names),
      );
    return [name, readers[name]!(checker, name, value)];
  });
  return Object.fromEntries(entries) as ParsedOptions<Readers>;
}

export const booleanOption: OptionReader<boolean> = (checker, name, value) => {
  if (typeof value !== 'boolean')
    throw usageError(`the option ${name} of the checker ${checker} must be true or false`);
  return value;
};

export const numberOption: OptionReader<number> = (checker, name, value) => {
  if (typeof value !== 'number' || !Number.isFinite(value))
    throw usageError(`the option ${name} of the checker ${checker} must be a number`);
  return value;
};

export const atomOption: OptionReader<Atom> = (checker, name, value) => {
  if (value !== null && !['number', 'string', 'boolean'].includes(typeof value))
    throw usageError(
      `the option ${name} of the checker ${checker} must be a number, a string, true, false or null`,
    );
  return atom(value);
};

export const enumOption =
  <const Word extends string>(words: readonly Word[]): OptionReader<Word> =>
  (checker, name, value) => {
    if (!(words as readonly unknown[]).includes(value))
      throw usageError(
        `the option ${name} of the checker ${checker} must be ${words.join(' or ')}`,
      );
    return value as Word;
  };

export const enumListOption =
  <Word extends string>(words: readonly Word[]): OptionReader<readonly Word[]> =>
  (checker, name, value) => {
    const values: readonly unknown[] = Array.isArray(value) ? value : [value];
    const unknownWord = values.find((each) => !(words as readonly unknown[]).includes(each));
    if (values.length === 0 || unknownWord !== undefined)
      throw usageError(
        `the option ${name} of the checker ${checker} must be a list of ${words.join(', ')}`,
      );
    return values as readonly Word[];
  };
