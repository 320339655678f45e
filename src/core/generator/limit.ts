/** Limits the number of operations. */
import type { Generator, OperationSpec } from '../seams/generator.ts';
import { updateChild, nothing, mapNext } from './step.ts';
import { constant } from './operations.ts';

/** At most `count` operations of `generator`. */
export function limit(count: number, generator: Generator): Generator {
  if (!(count > 0)) return nothing;
  const self: Generator = {
    step: (context) =>
      mapNext(generator.step(context), (next, taken) =>
        !taken && next === generator ? self : limit(taken ? count - 1 : count, next),
      ),
    update: (context, entry) =>
      updateChild(self, generator, context, entry, (next) => limit(count, next)),
  };
  return self;
}

/** The same operation, `count` times. */
export const repeat = (count: number, operation: OperationSpec): Generator =>
  limit(count, constant(operation));
