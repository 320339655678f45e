/** Parses a nemesis's options, given as `--option partition.shape=halves,bridge`. */
import { usageError } from '../src/core/errors.ts';
import { nearestHint } from '../src/core/text/nearest.ts';

export type Options = Readonly<Record<string, string>>;

/**
 * Like `choice`, but without the option it leaves out the values that would have no effect, unless
 * none has one.
 */
export function effectiveChoice<T extends string>(
  options: Options,
  name: string,
  all: readonly T[],
  hasEffect: (value: T) => boolean,
): readonly T[] {
  const chosen = choice(options, name, all);
  const effective = name in options ? chosen : chosen.filter(hasEffect);
  return effective.length === 0 ? chosen : effective;
}

/**
 * The values named by the option, or all of them if it is absent; an invalid name is a usage error.
 */
export function choice<T extends string>(
  options: Options,
  name: string,
  all: readonly T[],
): readonly T[] {
  const list = options[name];
  if (list === undefined) return all;
  return list.split(',').map((each) => {
    const found = all.find((valid) => valid === each);
    if (found === undefined)
      throw usageError(`option ${name}: ${each} is not known`, nearestHint(each, all));
    return found;
  });
}
