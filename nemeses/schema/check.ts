/** Checks the fields that a script gives to a fault. A wrong one is a usage error that names it. */
import type { z } from 'zod';
import { type DspError, usageError } from '../../src/core/errors.ts';
import type { FaultFields, FaultVariant } from '../../src/core/seams/fault-schema.ts';
import { nearestHint } from '../../src/core/text/nearest.ts';
import { shown } from '../../src/core/text/shown.ts';
import { describeValues } from './describe.ts';

/** The variants that accept all given fields, though they may need more. Throws if none does. */
export function variantsAccepting(
  family: string,
  variants: readonly FaultVariant[],
  given: FaultFields,
): readonly FaultVariant[] {
  let remaining = variants;
  const deciding: string[] = [];
  for (const [name, value] of Object.entries(given)) {
    const having = variants.filter((variant) => Object.hasOwn(variant, name));
    if (having.length === 0) {
      const names = new Set(variants.flatMap((variant) => Object.keys(variant)));
      throw usageError(`${name} is not a field of ${family}`, nearestHint(name, [...names]));
    }
    const accepting = having.filter((variant) => variant[name]!.safeParse(value).success);
    const types = having.map((variant) => variant[name]!);
    if (accepting.length === 0) throw wrongValue(family, name, value, types);
    const narrowed = remaining.filter((variant) => accepting.includes(variant));
    if (narrowed.length === 0)
      throw usageError(
        `${name} of ${family} cannot be combined with ${deciding.join(' and ')}`,
        'see docs/reference/fault-fields.md',
      );
    if (narrowed.length < remaining.length) deciding.push(`${name}: ${shown(value)}`);
    remaining = narrowed;
  }
  return remaining;
}

function wrongValue(
  family: string,
  name: string,
  value: unknown,
  types: readonly z.ZodType[],
): DspError {
  const issues = types.map(
    (type) => type.safeParse(value, { reportInput: true }).error!.issues[0]!,
  );
  const issue = issues[0]!;
  const path = [name, ...issue.path].join('.');
  const choices = issues.flatMap((each) => (each.code === 'invalid_value' ? each.values : []));
  const hint =
    choices.length > 0
      ? nearestHint(String(issue.input), [...new Set(choices.map(String))])
      : `${name} takes ${describeValues(types[0]!)}`;
  if (issue.code === 'unrecognized_keys')
    return usageError(`${path}.${issue.keys[0]!} is not a field of ${family}`, hint);
  return usageError(`${path} of ${family} cannot be ${shown(issue.input)}`, hint);
}
