/**
 * The `watch` workload: keys are written, and every client follows the events of all writes,
 * continuing from its position.
 *
 * Detects events that a client missed, saw twice or saw out of order, and clients that saw
 * different events. Does not detect a missed event if no acknowledged write and no other client has
 * it.
 *
 * The generators here are immutable state machines. `step` returns the next operation for a free
 * thread together with the following generator, or `pending` while no thread is free. `update`
 * returns the generator after an entry of the history.
 */
import { usageError } from '../src/core/errors.ts';
import type { Entry } from '../src/core/history/entry.ts';
import { nearestHint } from '../src/core/text/nearest.ts';
import type { SessionErrorCode } from '../src/core/model/error-registry.ts';
import { compactedIn } from '../checkers/watch/events.ts';
import { returns, type CallTable } from '../src/core/seams/calls.ts';
import type { Generator, OperationSpec } from '../src/core/seams/generator.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import type { Random } from '../src/core/random.ts';
import { eachThread } from '../src/core/generator/each-thread.ts';
import { once } from '../src/core/generator/operations.ts';
import { sequence } from '../src/core/generator/sequence.ts';
import { done, nothing, operationStep, pending } from '../src/core/generator/step.ts';
import { untilCompletion } from '../src/core/generator/until.ts';
import { recoveryKey } from './objects.ts';

export interface WatchCalls {
  /**
   * Resolves to the revision of the write. Revisions increase across all keys. Null deletes the
   * key; `watch` uses it only with the option `deletes`.
   */
  'write-key'(key: string, value: number | null, signal: AbortSignal): Promise<number>;
  /**
   * Resolves to the available events from that revision on; the events of one revision are never
   * split. The first revision is 1. If some of the requested events are no longer kept, resolves to
   * the last revision that is gone, and the client continues after it.
   */
  'read-events'(
    fromRevision: number,
    signal: AbortSignal,
  ): Promise<readonly WatchedEvent[] | Compacted>;
}

export interface Compacted {
  readonly compacted: number;
}

export type WatchedEvent = readonly [revision: number, key: string, value: number | null];

const calls: CallTable<WatchCalls> = {
  'write-key': {
    takes: 'key, value',
    description: 'writes the value, or deletes the key for null, and returns the revision',
    returns: returns.number,
  },
  'read-events': {
    takes: 'fromRevision',
    description: 'returns the events from a revision on; 1 is the first',
    readOnly: true,
    returns: {
      description:
        'a list of [revision, key, value]; or { compacted: the last revision that is no longer kept }',
      accepts: (value) =>
        compactedIn(value) !== undefined ||
        (Array.isArray(value) && value.every((each) => Array.isArray(each) && each.length === 3)),
    },
  },
};

const keyCount = 5;
export const firstRevision = 1;

export const watch = {
  name: 'watch',
  description: 'keys written and watched: every event seen, once and in order',
  options: {
    deletes: 'true to delete the key in about one of four writes [false]',
  },
  calls,

  generator({ random, options, concurrency, isReal = false }) {
    const deletes = readDeletes(options);
    return eachThread(
      following((from, n, thread) => {
        // Half of the clients only watch. A write that times out closes its client's session, so
        // only their watches stay open while their node is cut off and catches up again.
        if (isReal && thread >= concurrency / 2) return watchFrom(from);
        const operation = writeOrWatch(random, from, n, thread);
        return deletes ? orDelete(operation, random.fork(`delete/${thread}/${n}`)) : operation;
      }),
    );
  },

  // Runs after the faults are healed, to find out when the system works again.
  recovery: ({ random }, thread) =>
    following((from, n) => writeOrWatch(random.fork('recovery'), from, n, thread, recoveryKey)),

  // A short probe of whether the system works: each kind of operation once.
  trial: (_, unique) => writeAndWatch(unique),

  /**
   * Reads every event once more from the start, until there are no more, or the first are
   * compacted. Then every client writes, and watches until it receives that event.
   */
  finalReads: () =>
    sequence([
      untilCompletion(
        ({ type, value, error }) =>
          type === 'ok' ? (value as unknown[]).length === 0 : error === compacted,
        following((from) => watchFrom(from)),
      ),
      eachThread(untilDelivered({ writes: 2 })),
    ]),

  client: (session) => ({
    write: ({ key, value }, signal) =>
      session['write-key'](String(key), value as number | null, signal),
    watch: ({ value }, signal) => session['read-events']((value as { from: number }).from, signal),
  }),

  checks(options) {
    // Refuses an invalid value before anything starts, because a run asks for its checks first.
    readDeletes(options);
    return [{ checker: 'watch' }, { checker: 'watch-delivery' }];
  },
} satisfies Workload<WatchCalls>;

/** Whether keys are also deleted; throws a usage error for anything but true or false. */
function readDeletes({ deletes = 'false' }: Readonly<Record<string, string>>): boolean {
  const valid = ['true', 'false'];
  if (valid.includes(deletes)) return deletes === 'true';
  throw usageError(
    `--option deletes is "${deletes}", neither true nor false`,
    nearestHint(deletes, valid),
  );
}

/** The error of a system that no longer has the requested events. */
const compacted: SessionErrorCode = 'revision-compacted';

export const watchFrom = (from: number): OperationSpec => ({ f: 'watch', value: { from } });

/** Watches from the last acknowledged write of the history up to the write of a later trial. */
export function watchSince(history: readonly Entry[]): Generator {
  const last = history.findLast(({ type, f }) => type === 'ok' && f === 'write');
  const isLast = ({ value }: Entry): boolean =>
    !Array.isArray(value) || ((value as WatchedEvent[]).at(-1)?.[1] ?? recoveryKey) === recoveryKey;
  return untilCompletion(isLast, following(watchFrom, Number(last?.value ?? firstRevision)));
}

/**
 * A watch or a write, with equal chances. The value written depends on `n` and the thread, so none
 * is written twice.
 */
function writeOrWatch(
  random: Random,
  from: number,
  n: number,
  thread: number,
  onlyKey?: string,
): OperationSpec {
  const drawn = random.fork(`${thread}/${n}`);
  if (drawn.chance(0.5)) return watchFrom(from);
  const key = onlyKey ?? `k${drawn.fork('key').integer(1, keyCount)}`;
  return { f: 'write', key, value: n * threadsMax + thread };
}

const threadsMax = 10_000;

/**
 * Writes once, and then watches once. The watch begins at the write's revision, because earlier
 * ones may have been compacted.
 */
function writeAndWatch(value: number): Generator {
  const watching = (from: number): Generator => ({
    step: (context) => once(watchFrom(from)).step(context),
    update: (_, entry) => watching(entry.type === 'ok' ? Number(entry.value) : from),
  });
  const self: Generator = {
    step: ({ free }) =>
      free.length === 0
        ? pending(self)
        : operationStep({ f: 'write', key: recoveryKey, value }, watching(firstRevision)),
    update: () => self,
  };
  return self;
}

const orDelete = (operation: OperationSpec, drawn: Random): OperationSpec =>
  operation.f === 'write' && drawn.chance(0.25) ? { ...operation, value: null } : operation;

/**
 * A generator that follows the revisions: `make` creates the n-th operation, and gets the revision
 * after the newest that this generator's watches have seen.
 */
function following(
  make: (from: number, n: number, thread: number) => OperationSpec,
  from = firstRevision,
  n = 0,
): Generator {
  const self: Generator = {
    step({ free: [thread] }) {
      if (thread === undefined) return pending(self);
      return operationStep(make(from, n, Number(thread)), following(make, from, n + 1));
    },
    update(_, { type, f, value }) {
      const newest = type === 'ok' && f === 'watch' ? newestIn(value) : undefined;
      return newest === undefined || newest < from ? self : following(make, newest + 1, n);
    },
  };
  return self;
}

/** The revision that a watch has reached; undefined if its response has no new events. */
export const newestIn = (response: unknown): number | undefined =>
  Array.isArray(response)
    ? (response as readonly WatchedEvent[]).at(-1)?.[0]
    : compactedIn(response);

interface DeliveryProgress {
  /** How many more events have to be written and awaited. */
  readonly writes: number;
  /** The revision of the last write, until its event arrives. */
  readonly due?: number;
  /** The revision after the newest event received. */
  readonly from?: number;
}

/**
 * For one thread: writes, and watches until that write's event arrives, `writes` times. One write
 * is not enough: the watch may not have been open for its event, but it is for the next one.
 */
function untilDelivered(progress: DeliveryProgress, n = 0): Generator {
  const { writes, due, from = due } = progress;
  const self: Generator = {
    step({ free: [thread] }) {
      if (thread === undefined) return pending(self);
      if (writes === 0) return done;
      if (due !== undefined) return operationStep(watchFrom(from!), self);
      const value = n * threadsMax + Number(thread);
      return operationStep({ f: 'write', key: lastKey, value }, untilDelivered(progress, n + 1));
    },
    update(_, { type, f, value, error }) {
      if (type === 'fail' && error === compacted) return nothing;
      if (type !== 'ok') return self;
      if (f === 'write') return untilDelivered({ ...progress, due: Number(value) }, n);
      const newest = newestIn(value);
      if (due === undefined || newest === undefined || newest < from!) return self;
      // Keep waiting if the events end before the due revision. Otherwise this write is delivered.
      const later = { writes, from: newest + 1 };
      return untilDelivered(newest < due ? { ...later, due } : { ...later, writes: writes - 1 }, n);
    },
  };
  return self;
}

/** The key of the final writes. */
const lastKey = 'last';
