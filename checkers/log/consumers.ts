/** Tracks each consumer's position in a Kafka-style log, as far as the history shows it. */
import { fields } from '../../src/core/data/fields.ts';
import type { ProcessId } from '../../src/core/history/entry.ts';
import type { Operation } from '../../src/core/history/operation.ts';

/** A run of one process's polls with no seek or lost response between. Compared by identity. */
export interface ConsumerCursor {
  /** No consumer group can move it, so each poll continues where the previous one stopped. */
  readonly isAlone: boolean;
  /** Its first poll began at the start of the log. */
  readonly isFromStart: boolean;
}

/** Functions of Jepsen's Kafka tests that neither send nor poll. */
export const controlFunctions = ['assign', 'subscribe', 'crash', 'debug-topic-partitions'];

export interface Consumers {
  /** Undefined after a poll of unknown outcome, which may move the position at any later time. */
  cursorAt(operation: Operation): ConsumerCursor | undefined;
  /** Called after each operation; `isResponseLost` if it may have consumed unknown records. */
  advance(operation: Operation, isResponseLost: boolean): void;
}

/** `consumersAlone` means that there are no consumer groups: each process reads from the start. */
export function trackConsumers(consumersAlone: boolean): Consumers {
  const cursors = new Map<ProcessId, ConsumerCursor | undefined>();
  const previousFunction = new Map<ProcessId, string>();
  const cursorOf = (process: ProcessId): ConsumerCursor | undefined => {
    if (!cursors.has(process))
      cursors.set(process, { isAlone: consumersAlone, isFromStart: consumersAlone });
    return cursors.get(process);
  };
  function cursorAfter(
    { process, f, input, outcome }: Operation,
    isResponseLost: boolean,
  ): ConsumerCursor | undefined {
    const cursor = cursorOf(process);
    // Jepsen asks for the partitions only before its final polls, which seek to the beginning.
    const isFromStart =
      previousFunction.get(process) === 'debug-topic-partitions' ||
      fields(input)['from'] === 'beginning';
    if (f === 'assign' && outcome === 'ok') return { isAlone: true, isFromStart };
    if (f === 'assign' || f === 'subscribe' || f === 'crash')
      return { isAlone: false, isFromStart: false };
    if (!isResponseLost) return cursor;
    // A failed operation has consumed unknown records, but cannot move the position any further.
    return cursor && outcome === 'fail' ? { ...cursor, isFromStart: false } : undefined;
  }
  return {
    cursorAt({ process, f, key, input }) {
      // The argument of a poll of one key may say where to read, so that poll starts a new cursor.
      const maySeek =
        f === 'poll' && (input ?? null) !== null && (key !== undefined || !Array.isArray(input));
      if (maySeek && !consumersAlone) cursors.delete(process);
      return cursorOf(process);
    },
    advance(operation, isResponseLost) {
      cursors.set(operation.process, cursorAfter(operation, isResponseLost));
      previousFunction.set(operation.process, operation.f);
    },
  };
}
