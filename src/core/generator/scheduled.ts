/**
 * Plays a schedule: each thread runs its operations in order, each at its time or as soon as the
 * thread is free.
 *
 * So a schedule from a recorded run gives the same operations at the same moments, as long as the
 * system responds as it did. If it does not, a delayed thread delays only its own operations; none
 * is left out.
 */
import type { Generator, GeneratorContext, ThreadId } from '../seams/generator.ts';
import type { ScheduledOperation } from '../model/schedule.ts';
import { nsPerSecond } from '../time.ts';
import { done, operationStep, pending } from './step.ts';

/** Times count from the first call of `step`. Every thread in the schedule must exist. */
export function scheduled(operations: readonly ScheduledOperation[]): Generator {
  const queues = Map.groupBy(
    operations.map((operation, index) => ({ ...operation, index })),
    ({ thread }) => thread,
  );
  return playing({ queues, taken: new Map(), left: operations.length }, undefined);
}

/** The duration if no thread is ever delayed. */
export const scheduleSeconds = (operations: readonly ScheduledOperation[]): number =>
  operations.reduce((last, { atNs }) => Math.max(last, atNs), 0) / nsPerSecond;

interface IndexedOperation extends ScheduledOperation {
  /** Its position in the schedule. */
  readonly index: number;
}

interface Playback {
  /** All operations of each thread, in order. */
  readonly queues: ReadonlyMap<ThreadId, readonly IndexedOperation[]>;
  /** The number of operations that each thread has started. */
  readonly taken: ReadonlyMap<ThreadId, number>;
  /** The number of operations that no thread has started yet. */
  readonly left: number;
}

/** `sinceNs` is the time of the first `step`, and undefined until then. */
function playing(playback: Playback, sinceNs: number | undefined): Generator {
  const self: Generator = {
    step(context) {
      if (playback.left === 0) return done;
      const startNs = sinceNs ?? context.timeNs;
      const heads = headsOf(playback, context);
      const firstDue = heads.find(({ atNs }) => startNs + atNs <= context.timeNs);
      if (firstDue === undefined || mustWait(firstDue, startNs, playback, context)) {
        const times = heads
          .map(({ atNs }) => startNs + atNs)
          .filter((timeNs) => timeNs > context.timeNs);
        // If a due operation must wait, it waits for this moment only: 1 ns later it may start.
        const wakeTimes = firstDue === undefined ? times : [...times, context.timeNs + 1];
        const next = sinceNs === undefined ? playing(playback, startNs) : self;
        return pending(next, wakeTimes.length === 0 ? undefined : Math.min(...wakeTimes));
      }
      const { atNs: _, index: __, ...operation } = firstDue;
      return operationStep(operation, playing(afterTaking(playback, firstDue.thread), startNs));
    },
    update: () => self,
  };
  return self;
}

/**
 * Whether `first` must wait for an earlier operation of the same moment whose thread is still busy:
 * in the recorded run that thread became free at that very moment, so its operation may still come.
 * After that moment it is no longer waited for.
 */
function mustWait(
  first: IndexedOperation,
  startNs: number,
  playback: Playback,
  { timeNs }: GeneratorContext,
) {
  if (startNs + first.atNs < timeNs) return false;
  return headsOf(playback, { free: [...playback.queues.keys()] }).some(
    ({ atNs, index }) => atNs === first.atNs && index < first.index,
  );
}

/** The next operation of each free thread, in the order of the schedule. */
const headsOf = (
  { queues, taken }: Playback,
  { free }: Pick<GeneratorContext, 'free'>,
): IndexedOperation[] =>
  free
    .flatMap((thread) => queues.get(thread)?.[taken.get(thread) ?? 0] ?? [])
    .toSorted((a, b) => a.index - b.index);

const afterTaking = ({ queues, taken, left }: Playback, thread: ThreadId): Playback => ({
  queues,
  taken: new Map(taken).set(thread, (taken.get(thread) ?? 0) + 1),
  left: left - 1,
});
