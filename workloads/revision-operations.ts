/**
 * The load of the `revisions` workload. Half of the clients write and read, and now and then watch
 * from the past. A quarter follow the events without a break. A quarter wait for a future revision,
 * as a client does that has moved to a node that lags.
 */
import { compactedIn } from '../checkers/watch/events.ts';
import { operationStep, pending } from '../src/core/generator/step.ts';
import type { Entry } from '../src/core/history/entry.ts';
import type { Random } from '../src/core/random.ts';
import type { Generator, OperationSpec } from '../src/core/seams/generator.ts';
import type { WorkloadContext } from '../src/core/seams/workload.ts';
import { keyCountOf } from './objects.ts';
import { firstRevision, newestIn, watchFrom } from './watch.ts';

/** The keys that are overwritten. Each other key is created once, and deleted much later. */
export const hotKeys: readonly string[] = ['k1', 'k2', 'k3', 'k4', 'k5'];

/** The shares of a writer's operations. The rest are reads. */
const share = { overwrite: 0.2, createOrDelete: 0.5, rewind: 0.04 };
/** A key is deleted when this many newer ones have been created. */
const defaultKeysAlive = 100;
/** How far a watch begins in the past, at most, and in the future. */
const revisionsBehindMax = 500;
const revisionsAhead = 300;
/** A watch of the future moves on when the store has passed its start by this much. */
const revisionsPassed = 30;
const progressShare = 0.3;

type ClientKind = 'writer' | 'live-watcher' | 'future-watcher';

interface LoadState {
  /** How many operations there have been. It is also the next value, so none is written twice. */
  readonly count: number;
  /** The newest revision of an acknowledged write. */
  readonly newest: number;
  readonly hasSeenCompaction: boolean;
  readonly keysCreated: number;
  readonly keysDeleted: number;
  /** By thread, the revision at which its watch continues. */
  readonly positions: ReadonlyMap<number, number | undefined>;
}

/** An operation, and how it changes the state. */
type Choice = readonly [operation: OperationSpec, change?: Partial<LoadState>];

export function revisionOperations(context: WorkloadContext): Generator {
  const { random, concurrency, lacks } = context;
  const keysAlive = keyCountOf(context) ?? defaultKeysAlive;
  const offersProgress = lacks?.includes('read-progress') !== true;
  const kindOf = (thread: number): ClientKind => {
    if (thread < concurrency / 2) return 'writer';
    return thread < concurrency * 0.75 ? 'live-watcher' : 'future-watcher';
  };
  const choose = (state: LoadState, thread: number): Choice => {
    const drawn = random.fork(String(state.count));
    const kind = kindOf(thread);
    if (kind === 'writer') return writerChoice(state, thread, drawn, keysAlive);
    if (kind === 'live-watcher') return [watchFrom(state.positions.get(thread) ?? firstRevision)];
    if (offersProgress && drawn.chance(progressShare)) return [askProgress(state, drawn)];
    return watchAhead(state, thread);
  };
  const from = (state: LoadState): Generator => {
    const self: Generator = {
      step({ free: [thread] }) {
        if (thread === undefined) return pending(self);
        const [operation, change] = choose(state, Number(thread));
        const next = from({ ...state, ...change, count: state.count + 1 });
        return operationStep({ ...operation, thread }, next);
      },
      update(threads, entry) {
        const thread = threads.threadOf(entry.process);
        if (entry.type !== 'ok' || typeof thread !== 'number') return self;
        return from({ ...state, ...learnedFrom(entry, state, thread, kindOf(thread)) });
      },
    };
    return self;
  };
  return from({
    count: 0,
    newest: firstRevision,
    hasSeenCompaction: false,
    keysCreated: 0,
    keysDeleted: 0,
    positions: new Map(),
  });
}

function writerChoice(state: LoadState, thread: number, drawn: Random, keysAlive: number): Choice {
  const keys = hotKeys.slice(0, keysAlive);
  const { count, keysCreated, keysDeleted } = state;
  const resumeAt = state.positions.get(thread);
  if (resumeAt !== undefined) return [watchFrom(resumeAt), moved(state, thread, undefined)];
  const fraction = drawn.fraction();
  if (fraction < share.rewind) return [watchFrom(pastRevision(state, drawn))];
  if (fraction < share.rewind + share.overwrite)
    return [{ f: 'write', key: drawn.pick(keys), value: count }];
  if (fraction >= share.rewind + share.overwrite + share.createOrDelete)
    return [{ f: 'read', key: drawn.pick(keys), value: null }];
  return keysCreated - keysDeleted > keysAlive
    ? [{ f: 'write', key: `once${keysDeleted}`, value: null }, { keysDeleted: keysDeleted + 1 }]
    : [{ f: 'write', key: `once${keysCreated}`, value: count }, { keysCreated: keysCreated + 1 }];
}

/**
 * Short distances are likelier than long ones. In a store that compacts, a watch from the start
 * finds the oldest revision that is left.
 */
function pastRevision({ newest, hasSeenCompaction }: LoadState, drawn: Random): number {
  if (hasSeenCompaction && drawn.chance(0.5)) return firstRevision;
  return Math.max(firstRevision, newest - Math.floor(revisionsBehindMax ** drawn.fraction()));
}

function watchAhead(state: LoadState, thread: number): Choice {
  const position = state.positions.get(thread);
  if (position !== undefined && state.newest < position + revisionsPassed)
    return [watchFrom(position)];
  const future = state.newest + revisionsAhead;
  return [watchFrom(future), moved(state, thread, future)];
}

function askProgress({ newest }: LoadState, drawn: Random): OperationSpec {
  const from = Math.max(firstRevision, newest + drawn.integer(-50, 20));
  return { f: 'read-progress', value: { from } };
}

function learnedFrom(
  { f, value }: Entry,
  state: LoadState,
  thread: number,
  kind: ClientKind,
): Partial<LoadState> {
  if (f === 'write') return { newest: Math.max(state.newest, Number(value)) };
  const reached = f === 'watch' ? newestIn(value) : undefined;
  if (reached === undefined) return {};
  const isCompacted = compactedIn(value) !== undefined;
  const hasSeenCompaction = state.hasSeenCompaction || isCompacted;
  // A watch of the future that has got its first events begins again.
  if (kind === 'future-watcher') return { hasSeenCompaction, ...moved(state, thread, undefined) };
  // A writer continues only at the edge of a compaction, and only if few events follow it.
  const continues =
    kind === 'writer'
      ? isCompacted && state.newest - reached <= revisionsBehindMax
      : reached >= (state.positions.get(thread) ?? firstRevision);
  return { hasSeenCompaction, ...(continues && moved(state, thread, reached + 1)) };
}

const moved = (state: LoadState, thread: number, to: number | undefined): Partial<LoadState> => ({
  positions: new Map(state.positions).set(thread, to),
});
