/**
 * Phases in which a generator's writes are left out. The next write often repairs what a fault has
 * left behind, such as an entry that is not committed or a follower that lags.
 */
import type { Random } from '../random.ts';
import type { Generator, OperationSpec } from '../seams/generator.ts';
import { nsPerSecond } from '../time.ts';
import { updateChild, mapNext, pending } from './step.ts';

/** Each period ends with a phase of 2 to 5 s. */
const periodSeconds = 8;
/** After skipping this many writes in a row, waits for a completion or the end of the phase. */
const skippedMax = 50;

export function withReadOnlyPhases(
  random: Random,
  isRead: (operation: OperationSpec) => boolean,
  generator: Generator,
  sinceNs?: number,
): Generator {
  const self: Generator = {
    step(context) {
      const beganNs = sinceNs ?? context.timeNs;
      const rebuild = (next: Generator): Generator =>
        next === generator && sinceNs !== undefined
          ? self
          : withReadOnlyPhases(random, isRead, next, beganNs);
      const period = Math.floor((context.timeNs - beganNs) / nsPerSecond / periodSeconds);
      const endNs = beganNs + (period + 1) * periodSeconds * nsPerSecond;
      const isReadOnly = endNs - context.timeNs < (2 + 3 * random.fractionAt(period)) * nsPerSecond;
      let from = generator;
      for (let skipped = 0; skipped < skippedMax; skipped++) {
        const step = from.step(context);
        if (!isReadOnly || step.kind !== 'operation' || isRead(step.operation))
          return mapNext(step, rebuild);
        from = step.next;
      }
      return pending(rebuild(from), endNs);
    },
    update: (context, entry) =>
      updateChild(self, generator, context, entry, (next) =>
        withReadOnlyPhases(random, isRead, next, sinceNs),
      ),
  };
  return self;
}
