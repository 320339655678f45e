/**
 * Runs one generator after another. The next one begins as soon as the previous one is done, even
 * if operations of that one are still open; use `phases` to wait for them.
 */
import type { Generator, Step } from '../seams/generator.ts';
import { harnessError } from '../errors.ts';
import { done, updateChild, nothing, mapNext } from './step.ts';

/**
 * The generators in order. With a function, the n-th one is `source(n)`, counted from 0, until it
 * returns none.
 */
export function sequence(
  source: readonly Generator[] | ((n: number) => Generator | undefined),
): Generator {
  const generatorAt = typeof source === 'function' ? source : (n: number) => source[n];
  return inTurn(
    generatorAt,
    0,
    nothing,
    typeof source === 'function' ? emptyTurnsMax : source.length,
  );
}

/** Repeats the generator from its beginning, by default endlessly. */
export function cycle(generator: Generator, times = Number.POSITIVE_INFINITY): Generator {
  return sequence((n) => (n < times ? generator : undefined));
}

/**
 * The maximum number of consecutive generators without any operation. Exceeding it is an error,
 * because a sequence of empty generators would never return.
 */
const emptyTurnsMax = 10_000;

/** `n` generators have started, and `current` is the last of them. */
function inTurn(
  generatorAt: (n: number) => Generator | undefined,
  n: number,
  current: Generator,
  emptyMax: number,
): Generator {
  const self: Generator = {
    step(context): Step {
      let started = n;
      let generator: Generator | undefined = current;
      while (generator !== undefined) {
        const step = generator.step(context);
        if (step.kind !== 'done') {
          const count = started;
          return mapNext(step, (next) => inTurn(generatorAt, count, next, emptyMax));
        }
        if (started - n > emptyMax)
          throw harnessError(`a sequence met ${emptyMax} generators in a row that yield nothing`);
        generator = generatorAt(started);
        started += 1;
      }
      return done;
    },
    update: (context, entry) =>
      updateChild(self, current, context, entry, (next) => inTurn(generatorAt, n, next, emptyMax)),
  };
  return self;
}
