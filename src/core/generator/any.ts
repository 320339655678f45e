/** Runs several generators side by side. */
import type { Generator } from '../seams/generator.ts';
import { done, earliest, informAll, operationStep, pending } from './step.ts';

/**
 * The operations of all generators, each as soon as it is due. The generator of the last operation
 * is tried last the next time, so that one which always has an operation ready does not starve the
 * others. Done when all are.
 */
export function any(...generators: readonly Generator[]): Generator {
  return sideBySide(generators);
}

function sideBySide(generators: readonly Generator[]): Generator {
  const self: Generator = {
    step(context) {
      /** Undefined while all that were asked are unchanged, which is the usual case. */
      let waiting: Generator[] | undefined;
      let untilNs: number | undefined;
      const { timeNs } = context;
      for (let place = 0; place < generators.length; place++) {
        const step = generators[place]!.step(context);
        if (step.kind === 'operation') {
          const asked = waiting ?? generators.slice(0, place);
          const inTurn = generators.slice(place + 1).concat(asked, [step.next]);
          return operationStep(step.operation, sideBySide(inTurn));
        }
        if (step.kind === 'done' || step.next !== generators[place])
          waiting ??= generators.slice(0, place);
        if (step.kind === 'done') continue;
        waiting?.push(step.next);
        untilNs = earliest(timeNs, untilNs, step.untilNs);
      }
      if ((waiting ?? generators).length === 0) return done;
      return pending(waiting === undefined ? self : sideBySide(waiting), untilNs);
    },
    update(context, entry) {
      const informed = informAll(generators, context, entry);
      return informed === generators ? self : sideBySide(informed);
    },
  };
  return self;
}
