/** Runs several generators side by side. */
import type { Generator } from '../seams/generator.ts';
import { done, earliest, updateChildren, operationStep, pending } from './step.ts';

/**
 * The operations of all generators, each as soon as it is due. The generator of the last operation
 * is tried last the next time, so that one which always has an operation ready does not starve the
 * others. Done when all are.
 */
export function any(...generators: readonly Generator[]): Generator {
  return interleave(generators);
}

function interleave(generators: readonly Generator[]): Generator {
  const self: Generator = {
    step(context) {
      /**
       * The continuations of the generators polled so far, without those that are done. It stays
       * undefined while they are all unchanged, which is the usual case and saves a copy.
       */
      let continuations: Generator[] | undefined;
      // The earliest time at which one of the generators wants to be polled again.
      let untilNs: number | undefined;
      const { timeNs } = context;
      for (let index = 0; index < generators.length; index++) {
        const step = generators[index]!.step(context);
        if (step.kind === 'operation') {
          const polled = continuations ?? generators.slice(0, index);
          // The generator that supplied the operation moves to the end of the list.
          const rotated = generators.slice(index + 1).concat(polled, [step.next]);
          return operationStep(step.operation, interleave(rotated));
        }
        if (step.kind === 'done' || step.next !== generators[index])
          continuations ??= generators.slice(0, index);
        if (step.kind === 'done') continue;
        continuations?.push(step.next);
        untilNs = earliest(timeNs, untilNs, step.untilNs);
      }
      if ((continuations ?? generators).length === 0) return done;
      return pending(continuations === undefined ? self : interleave(continuations), untilNs);
    },
    update(context, entry) {
      const updated = updateChildren(generators, context, entry);
      return updated === generators ? self : interleave(updated);
    },
  };
  return self;
}
