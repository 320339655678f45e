/**
 * Changes or leaves out operations of a generator. The inner generator's `update` receives the
 * entries of the changed operations.
 */
import { harnessError } from '../errors.ts';
import type { Generator, OperationSpec } from '../seams/generator.ts';
import { updateChild, operationStep, mapNext } from './step.ts';

/** Applies `change`, which must be a pure function, to every operation. */
export function map(
  change: (operation: OperationSpec) => OperationSpec,
  generator: Generator,
): Generator {
  const self: Generator = {
    step(context) {
      const step = mapNext(generator.step(context), (next) => map(change, next));
      return step.kind === 'operation' ? operationStep(change(step.operation), step.next) : step;
    },
    update: (context, entry) =>
      updateChild(self, generator, context, entry, (next) => map(change, next)),
  };
  return self;
}

/**
 * The maximum number of consecutive operations that are left out. Exceeding it is an error, because
 * a filter that accepts nothing would never return.
 */
const skippedMax = 10_000;

/** Only the operations that `keep` accepts. */
export function filter(
  keep: (operation: OperationSpec) => boolean,
  generator: Generator,
): Generator {
  const self: Generator = {
    step(context) {
      let current = generator;
      for (let skipped = 0; skipped < skippedMax; skipped++) {
        const step = current.step(context);
        if (step.kind !== 'operation' || keep(step.operation))
          return mapNext(step, (next) => filter(keep, next));
        current = step.next;
      }
      throw harnessError(`a filter left out ${skippedMax} operations in a row`);
    },
    update: (context, entry) =>
      updateChild(self, generator, context, entry, (next) => filter(keep, next)),
  };
  return self;
}
