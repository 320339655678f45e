/**
 * Ends a generator after a given time, or pauses for that time. Both count from the first call of
 * `step`.
 */
import type { Generator } from '../seams/generator.ts';
import { nsPerSecond } from '../time.ts';
import { done, earliest, updateChild, operationStep, pending } from './step.ts';

/** Emits no operation after `seconds`. Operations that are open at that time still complete. */
export const timeLimit = (seconds: number, generator: Generator): Generator =>
  limited(seconds * nsPerSecond, undefined, generator);

/** Emits no operation for the given time, then is done: a pause in a sequence. */
export const sleep = (seconds: number): Generator => sleeping(seconds * nsPerSecond, undefined);

function limited(lengthNs: number, endNs: number | undefined, generator: Generator): Generator {
  const self: Generator = {
    step(context) {
      const deadlineNs = endNs ?? context.timeNs + lengthNs;
      if (context.timeNs >= deadlineNs) return done;
      const step = generator.step(context);
      switch (step.kind) {
        case 'operation':
          return operationStep(step.operation, limited(lengthNs, deadlineNs, step.next));
        case 'pending':
          return pending(
            step.next === generator && endNs !== undefined
              ? self
              : limited(lengthNs, deadlineNs, step.next),
            earliest(context.timeNs, step.untilNs, deadlineNs),
          );
        case 'done':
          return step;
      }
    },
    update: (context, entry) =>
      updateChild(self, generator, context, entry, (next) => limited(lengthNs, endNs, next)),
  };
  return self;
}

function sleeping(lengthNs: number, endNs: number | undefined): Generator {
  const self: Generator = {
    step({ timeNs }) {
      const wakeNs = endNs ?? timeNs + lengthNs;
      if (timeNs >= wakeNs) return done;
      return pending(endNs === undefined ? sleeping(lengthNs, wakeNs) : self, wakeNs);
    },
    update: () => self,
  };
  return self;
}
