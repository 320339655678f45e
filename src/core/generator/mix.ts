/**
 * A weighted random mix of generators.
 *
 * The seed decides which generator supplies the n-th operation. If that generator has no operation
 * yet, the mix waits for it instead of skipping it: otherwise the timing of completions would
 * decide the sequence of operations.
 */
import type { Random } from '../random.ts';
import type { Generator } from '../seams/generator.ts';
import { done, updateChildren, operationStep, pending, replaceAt } from './step.ts';

/**
 * Takes each operation from one of the generators, chosen at random by weight (default 1). A
 * generator that is done is no longer drawn; the mix is done when all are.
 */
export function mix(
  random: Random,
  generators: readonly Generator[],
  weights: readonly number[] = generators.map(() => 1),
): Generator {
  if (weights.length !== generators.length || !weights.every((weight) => weight > 0))
    throw new RangeError(
      `mix wants ${generators.length} weights above 0, not ${JSON.stringify(weights)}`,
    );
  return blend(random, 0, generators, weights);
}

/** The mix after `n` operations. */
function blend(
  random: Random,
  n: number,
  generators: readonly Generator[],
  weights: readonly number[],
): Generator {
  let drawn: number | undefined;
  const self: Generator = {
    step(context) {
      if (generators.length === 0) return done;
      drawn ??= draw(random.fork(String(n)).fraction(), weights);
      const step = generators[drawn]!.step(context);
      switch (step.kind) {
        case 'operation':
          return operationStep(
            step.operation,
            blend(random, n + 1, replaceAt(generators, drawn, step.next), weights),
          );
        case 'pending':
          if (step.next === generators[drawn]) return pending(self, step.untilNs);
          return pending(
            blend(random, n, replaceAt(generators, drawn, step.next), weights),
            step.untilNs,
          );
        case 'done':
          return blend(random, n, generators.toSpliced(drawn, 1), weights.toSpliced(drawn, 1)).step(
            context,
          );
      }
    },
    update(context, entry) {
      const updated = updateChildren(generators, context, entry);
      return updated === generators ? self : blend(random, n, updated, weights);
    },
  };
  return self;
}

/** The index of the weight that contains the given fraction of the total. */
function draw(fraction: number, weights: readonly number[]): number {
  let remaining = fraction * weights.reduce((sum, weight) => sum + weight, 0);
  for (let index = 0; index < weights.length - 1; index++) {
    remaining -= weights[index]!;
    if (remaining < 0) return index;
  }
  return weights.length - 1;
}
