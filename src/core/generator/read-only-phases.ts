/**
 * Adds periodic phases in which a generator's writes are skipped. Otherwise the next write would
 * often repair, and so hide, what a fault has left behind, such as an uncommitted entry or a
 * lagging follower.
 */
import type { Random } from '../random.ts';
import type { Generator, OperationSpec } from '../seams/generator.ts';
import { nsPerSecond } from '../time.ts';
import { updateChild, mapNext, pending } from './step.ts';

/** Each period ends with a read-only phase of 2 to 5 s. */
const periodSeconds = 8;
/** After skipping this many writes in a row, waits for a completion or the end of the phase. */
const skippedMax = 50;

/** `sinceNs` is when the first period began. Callers leave it out; the first `step` sets it. */
export function withReadOnlyPhases(
  random: Random,
  isRead: (operation: OperationSpec) => boolean,
  generator: Generator,
  sinceNs?: number,
): Generator {
  const self: Generator = {
    step(context) {
      const startNs = sinceNs ?? context.timeNs;
      const rebuild = (next: Generator): Generator =>
        next === generator && sinceNs !== undefined
          ? self
          : withReadOnlyPhases(random, isRead, next, startNs);
      const period = Math.floor((context.timeNs - startNs) / nsPerSecond / periodSeconds);
      const endNs = startNs + (period + 1) * periodSeconds * nsPerSecond;
      const readOnlySeconds = 2 + 3 * random.fractionAt(period);
      const isReadOnly = endNs - context.timeNs < readOnlySeconds * nsPerSecond;
      let current = generator;
      for (let skipped = 0; skipped < skippedMax; skipped++) {
        const step = current.step(context);
        if (!isReadOnly || step.kind !== 'operation' || isRead(step.operation))
          return mapNext(step, rebuild);
        current = step.next;
      }
      return pending(rebuild(current), endNs);
    },
    update: (context, entry) =>
      updateChild(self, generator, context, entry, (next) =>
        withReadOnlyPhases(random, isRead, next, sinceNs),
      ),
  };
  return self;
}
