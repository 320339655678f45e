/**
 * Adds a few writes of fresh keys just before each crash of a random run. The load overwrites its
 * own keys within moments, which hides a lost write, or makes it look like a stale read. The crash
 * follows the first response, so it still meets open writes.
 */
import { firstWriteOnceKey } from '../../../workloads/objects.ts';
import { mapNext, operationStep, pending } from '../../core/generator/step.ts';
import type { ProcessId } from '../../core/history/entry.ts';
import type { Generator } from '../../core/seams/generator.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { nsPerMs } from '../../core/time.ts';

const writesPerCrash = 3;
const delayNsMax = 100 * nsPerMs;

/** The writes before the next crash. */
interface Batch {
  readonly firstKey: number;
  readonly sent: number;
  /** When the crash may begin; undefined until it is due. */
  readonly releaseNs?: number;
}

/** `crashing` are the nemeses whose faults crash nodes. */
export function withWritesBeforeCrashes(
  load: Generator,
  crashing: ReadonlySet<ProcessId | undefined>,
  overwriteOf: NonNullable<Workload['overwriteOf']>,
): Generator {
  const wrapped = (inner: Generator, batch: Batch): Generator => ({
    step(context) {
      const step = inner.step(context);
      const isCrash =
        step.kind === 'operation' &&
        step.operation.f === 'start' &&
        crashing.has(step.operation.thread);
      if (!isCrash) return mapNext(step, (next) => wrapped(next, batch));
      const { firstKey, sent, releaseNs = context.timeNs + delayNsMax } = batch;
      if (context.timeNs >= releaseNs)
        return mapNext(step, (next) =>
          wrapped(next, { firstKey: firstKey + writesPerCrash, sent: 0 }),
        );
      // `inner` is pure, so it offers the crash again. The first threads are those that write.
      const thread = Math.min(...context.free.filter((each) => typeof each === 'number'));
      if (sent === writesPerCrash || thread === Infinity)
        return pending(wrapped(inner, { ...batch, releaseNs }), releaseNs);
      const write = { ...overwriteOf(firstKey + sent, sent + 1), thread };
      return operationStep(write, wrapped(inner, { firstKey, sent: sent + 1, releaseNs }));
    },
    update(context, entry) {
      const isAccepted =
        batch.sent > 0 && entry.type === 'ok' && Number(entry.key) >= batch.firstKey;
      return wrapped(inner.update(context, entry), isAccepted ? { ...batch, releaseNs: 0 } : batch);
    },
  });
  return wrapped(load, { firstKey: firstWriteOnceKey, sent: 0 });
}
