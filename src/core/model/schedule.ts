/**
 * A schedule: the operations and faults of a run's load, one by one, instead of generators that
 * draw them.
 *
 * It is extracted from a recorded history (`scheduleOf`), played by
 * `src/core/generator/scheduled.ts`, and reduced by a shrinker. It does not fix how the cluster
 * reacts: that depends on the machine, or under the simulator on the seed.
 */
import { usageError } from '../errors.ts';
import { type Entry, isNemesis, type Key, phaseProcess } from '../history/entry.ts';
import type { ThreadId } from '../seams/generator.ts';

export interface Schedule {
  /** In the order of their times. */
  readonly operations: readonly ScheduledOperation[];
  /**
   * Whether recovery and final reads follow the load. Without them liveness is not judged; a safety
   * violation that the load alone shows needs neither.
   */
  readonly calm: boolean;
}

/** A client's operation, or a nemesis's `start` or `stop`. */
export interface ScheduledOperation {
  /**
   * Time from the beginning of the load. A thread that is busy then starts the operation as soon as
   * it is free, and its later ones after it.
   */
  readonly atNs: number;
  readonly thread: ThreadId;
  readonly f: string;
  readonly key?: Key;
  readonly value: unknown;
}

export const isFault = ({ thread }: Pick<ScheduledOperation, 'thread'>): boolean =>
  typeof thread === 'string';

/**
 * The load of a recorded history. `concurrency` is the number of client threads that recorded it.
 * Throws a usage error for more than a million operations.
 */
export function scheduleOf(entries: Iterable<Entry>, concurrency: number): Schedule {
  const operations: ScheduledOperation[] = [];
  let loadNs: number | undefined;
  for (const entry of entries) {
    const { process, type, timeNs, f, key, value } = entry;
    if (process === phaseProcess && f === 'load') loadNs = timeNs;
    if (process === phaseProcess && f === 'heal') break;
    const thread = threadOf(entry, concurrency);
    if (type !== 'invoke' || thread === undefined || loadNs === undefined) continue;
    operations.push({
      atNs: timeNs - loadNs,
      thread,
      f,
      ...(key === undefined ? {} : { key }),
      value,
    });
    if (operations.length > operationsMax)
      throw usageError(
        `the run has more than ${operationsMax} operations, too many to replay individually`,
        'dsp test with its seed draws the same operations and faults',
      );
  }
  return { operations, calm: true };
}

const operationsMax = 1_000_000;

/** Thread t runs as process t, then t + n, t + 2n … */
function threadOf({ process }: Entry, concurrency: number): ThreadId | undefined {
  if (typeof process === 'number') return process % concurrency;
  return isNemesis(process) ? process : undefined;
}
