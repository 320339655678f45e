/** Checks and generates numbers within the bounds and `multipleOf` of a JSON Schema. */
import { numericKeyword, type FlatSchema } from './schema.ts';

export function allowsNumber(schema: FlatSchema, value: number): boolean {
  const { minimum, maximum, above, below, step } = limitsOf(schema);
  return (
    value >= minimum &&
    value <= maximum &&
    value > above &&
    value < below &&
    (step === undefined || Number.isInteger(rounded(value / step))) &&
    (schema.type !== 'integer' || Number.isInteger(value))
  );
}

/**
 * An allowed number near 1. It is positive if possible, because servers often refuse an amount of 0
 * without documenting that.
 */
export function plainNumber(schema: FlatSchema): number {
  const { minimum, maximum, above, below, step = 1 } = limitsOf(schema);
  const low = Math.max(minimum, above);
  const high = Math.min(maximum, below);
  // Try the multiples of `step` around 1, moved into the range, and then the middle of the range.
  const nearestStepCount = Math.ceil(rounded(Math.min(Math.max(1, low), high) / step));
  const multiples = [0, 1, -1, 2, -2, 3, 4].map((offset) => (nearestStepCount + offset) * step);
  const allowed = [...multiples, (Math.max(low, 0) + high) / 2, (low + high) / 2]
    .map(rounded)
    .filter((value) => allowsNumber(schema, value));
  return allowed.find((value) => value > 0) ?? allowed[0] ?? 1;
}

/** Removes floating-point noise: 3 * 0.1 is 0.30000000000000004. Adding 0 turns -0 into 0. */
const rounded = (value: number): number =>
  Number.isInteger(value) ? value + 0 : Number(value.toPrecision(14));

/**
 * The schema's limits. `above` and `below` are the exclusive bounds, and `step` is `multipleOf`.
 */
function limitsOf(schema: FlatSchema) {
  const minimum = numericKeyword(schema, 'minimum') ?? -Infinity;
  const maximum = numericKeyword(schema, 'maximum') ?? Infinity;
  // OpenAPI 3.0 has a flag where 3.1 has the bound.
  const exclusive = (keyword: string, bound: number): number | undefined =>
    schema.fields[keyword] === true ? bound : numericKeyword(schema, keyword);
  return {
    minimum,
    maximum,
    above: exclusive('exclusiveMinimum', minimum) ?? -Infinity,
    below: exclusive('exclusiveMaximum', maximum) ?? Infinity,
    step: numericKeyword(schema, 'multipleOf') || undefined,
  };
}
