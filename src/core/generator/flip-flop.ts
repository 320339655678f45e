/** Alternates between two generators. */
import type { Generator } from '../seams/generator.ts';
import { informAll, passOn } from './step.ts';

/**
 * One operation of `first`, one of `second`, and so on. Done when the generator whose turn it is
 * has no more operations.
 */
export function flipFlop(first: Generator, second: Generator): Generator {
  const self: Generator = {
    step: (context) =>
      passOn(first.step(context), (next, taken) =>
        taken ? flipFlop(second, next) : flipFlop(next, second),
      ),
    update(context, entry) {
      const informed = informAll([first, second], context, entry);
      const [a, b] = informed as readonly [Generator, Generator];
      return a === first && b === second ? self : flipFlop(a, b);
    },
  };
  return self;
}
