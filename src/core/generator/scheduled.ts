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
    operations.map((operation, place) => ({ ...operation, place })),
    ({ thread }) => thread,
  );
  return playing({ queues, taken: new Map(), left: operations.length }, undefined);
}

/** The duration if no thread is ever delayed. */
export const secondsOf = (operations: readonly ScheduledOperation[]): number =>
  operations.reduce((last, { atNs }) => Math.max(last, atNs), 0) / nsPerSecond;

interface Placed extends ScheduledOperation {
  readonly place: number;
}

interface Played {
  readonly queues: ReadonlyMap<ThreadId, readonly Placed[]>;
  /** The number of operations that each thread has begun. */
  readonly taken: ReadonlyMap<ThreadId, number>;
  readonly left: number;
}

function playing(played: Played, sinceNs: number | undefined): Generator {
  const self: Generator = {
    step(context) {
      if (played.left === 0) return done;
      const beganNs = sinceNs ?? context.timeNs;
      const heads = headsOf(played, context);
      const first = heads.find(({ atNs }) => beganNs + atNs <= context.timeNs);
      if (first === undefined || giveWay(first, beganNs, played, context)) {
        const times = heads.map(({ atNs }) => beganNs + atNs).filter((at) => at > context.timeNs);
        const again = first === undefined ? times : [...times, context.timeNs + 1];
        const next = sinceNs === undefined ? playing(played, beganNs) : self;
        return pending(next, again.length === 0 ? undefined : Math.min(...again));
      }
      const { atNs: _, place: __, ...operation } = first;
      return operationStep(operation, playing(without(played, first.thread), beganNs));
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
function giveWay(first: Placed, beganNs: number, played: Played, { timeNs }: GeneratorContext) {
  if (beganNs + first.atNs < timeNs) return false;
  return headsOf(played, { free: [...played.queues.keys()] }).some(
    ({ atNs, place }) => atNs === first.atNs && place < first.place,
  );
}

/** The next operation of each free thread, in the order of the schedule. */
const headsOf = ({ queues, taken }: Played, { free }: Pick<GeneratorContext, 'free'>): Placed[] =>
  free
    .flatMap((thread) => queues.get(thread)?.[taken.get(thread) ?? 0] ?? [])
    .toSorted((a, b) => a.place - b.place);

const without = ({ queues, taken, left }: Played, thread: ThreadId): Played => ({
  queues,
  taken: new Map(taken).set(thread, (taken.get(thread) ?? 0) + 1),
  left: left - 1,
});
