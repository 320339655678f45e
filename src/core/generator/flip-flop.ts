/** Alternates between two generators. */
import type { Generator } from '../seams/generator.ts';
import { updateChildren, mapNext } from './step.ts';

/**
 * One operation of `first`, one of `second`, and so on. Done when the generator whose turn it is
 * has no more operations.
 */
export function flipFlop(first: Generator, second: Generator): Generator {
  const self: Generator = {
    step: (context) =>
      mapNext(first.step(context), (next, taken) =>
        taken ? flipFlop(second, next) : flipFlop(next, second),
      ),
    update(context, entry) {
      const updated = updateChildren([first, second], context, entry);
      const [a, b] = updated as readonly [Generator, Generator];
      return a === first && b === second ? self : flipFlop(a, b);
    },
  };
  return self;
}
