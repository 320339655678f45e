/** Whole-number options of a system: one table defines their help, defaults and checks. */
import { usageError } from '../../src/core/errors.ts';
import { nearestHint } from '../../src/core/text/nearest.ts';

export interface WholeNumber {
  readonly default: number;
  /** The smallest valid value. The default is 1. */
  readonly min?: number;
  /** Description for the help text. */
  readonly description: string;
  /** Other values for which the system's guarantees hold, used by the tests of all options. */
  readonly samples: readonly number[];
  /**
   * Options that are set together with the samples, because this one has no effect without them.
   */
  readonly togetherWith?: Readonly<Record<string, string>>;
}

export interface WholeNumberOptions<Name extends string> {
  /** Description and default, by option. */
  readonly help: Readonly<Record<string, string>>;
  /** One set of options for each sample of each option, for the tests to run with. */
  readonly samples: readonly Readonly<Record<string, string>>[];
  /** All options, with defaults for those not given; throws a usage error for an invalid value. */
  read(given: Readonly<Record<string, string>>): Readonly<Record<Name, number>>;
}

/** Options by the name that `--option NAME=VALUE` takes. */
export function wholeNumberOptions<Name extends string>(
  table: Readonly<Record<Name, WholeNumber>>,
): WholeNumberOptions<Name> {
  /** Maps each option of the table to a value, under the same name. */
  const byName = <T>(valueOf: (option: WholeNumber, name: string) => T): Record<Name, T> =>
    Object.fromEntries(
      Object.entries<WholeNumber>(table).map(([name, option]) => [name, valueOf(option, name)]),
    ) as Record<Name, T>;
  return {
    samples: Object.entries<WholeNumber>(table).flatMap(([name, { samples, togetherWith }]) =>
      samples.map((value) => ({ ...togetherWith, [name]: String(value) })),
    ),
    help: byName(({ description, default: value }) => `${description} (default ${value})`),
    read: (given) => byName((option, name) => wholeNumber(name, given[name], option)),
  };
}

/** Parses an option's value. The error for an invalid one suggests the nearest valid number. */
function wholeNumber(name: string, text: string | undefined, option: WholeNumber): number {
  if (text === undefined) return option.default;
  const { min = 1 } = option;
  const value = Number(text);
  if (Number.isSafeInteger(value) && value >= min) return value;
  throw usageError(
    `--option ${name} is "${text}", not a whole number from ${min} up`,
    nearestHint(text, [String(Math.max(min, Math.round(value) || option.default))]),
  );
}
