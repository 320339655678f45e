/** Barriers: what follows a barrier begins only when all earlier operations have ended. */
import type { Generator } from '../seams/generator.ts';
import { updateChild, mapNext, pending } from './step.ts';
import { sequence } from './sequence.ts';

/** Waits once until every thread that it may use is free, then becomes `generator`. */
export function synchronize(generator: Generator): Generator {
  const self: Generator = {
    step: (context) =>
      context.free.length < context.threads.length
        ? pending(self)
        : mapNext(generator.step(context), (next) => next),
    update: (context, entry) => updateChild(self, generator, context, entry, synchronize),
  };
  return self;
}

/** Runs the generators in order. Each, even the first, waits for open operations to end. */
export const phases = (...generators: readonly Generator[]): Generator =>
  sequence(generators.map(synchronize));

/** Runs `first`, waits for its operations to end, and runs `second`, like Jepsen's `then`. */
export const andThen = (first: Generator, second: Generator): Generator =>
  sequence([first, synchronize(second)]);
