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
      /** Undefined while all polled generators are unchanged, which is the usual case. */
      let waiting: Generator[] | undefined;
      let untilNs: number | undefined;
      const { timeNs } = context;
      for (let index = 0; index < generators.length; index++) {
        const step = generators[index]!.step(context);
        if (step.kind === 'operation') {
          const polled = waiting ?? generators.slice(0, index);
          const rotated = generators.slice(index + 1).concat(polled, [step.next]);
          return operationStep(step.operation, interleave(rotated));
        }
        if (step.kind === 'done' || step.next !== generators[index])
          waiting ??= generators.slice(0, index);
        if (step.kind === 'done') continue;
        waiting?.push(step.next);
        untilNs = earliest(timeNs, untilNs, step.untilNs);
      }
      if ((waiting ?? generators).length === 0) return done;
      return pending(waiting === undefined ? self : interleave(waiting), untilNs);
    },
    update(context, entry) {
      const updated = updateChildren(generators, context, entry);
      return updated === generators ? self : interleave(updated);
    },
  };
  return self;
}
