/**
 * Runs a separate generator for each thread.
 *
 * With thousands of threads, few have something to do at any moment, and `step` is called after
 * every completion. So a thread's generator is polled only when its thread is free and it is due:
 * at the time that it asked for, or after an entry of its thread. Its result depends on nothing
 * else.
 */
import type { Generator, GeneratorContext, ThreadId } from '../seams/generator.ts';
import { threadIndex, restrictContext } from './on-threads.ts';
import { PersistentArray } from './persistent-array.ts';
import { done, nothing, operationStep, pending } from './step.ts';

export interface PerThreadOptions {
  /** The thread's generator. Must be a pure function of the thread. */
  readonly begin: (thread: ThreadId) => Generator;
  /** Which thread comes first if several have an operation. */
  readonly first: 'longest-free' | 'next-in-turn';
}

/** The state of one thread. */
interface ThreadState {
  readonly generator: Generator;
  /**
   * When to poll the generator again: 0 for at once, and infinite if only an entry of its thread
   * can change its result.
   */
  readonly dueNs: number;
  /** The thread has an operation that has not completed yet. */
  readonly isOpen: boolean;
}

/** The state of all threads. It is immutable, like the generator that holds it. */
interface Work {
  /** By the thread's index; absent for a thread that has not started. */
  readonly states: PersistentArray<ThreadState>;
  /** The number of threads whose generator is done. */
  readonly ended: number;
  /** The number of unfinished threads with an open operation. */
  readonly open: number;
  /** The index that follows the thread of the last operation, for round-robin order. */
  readonly turn: number;
}

/** Done when the generators of all threads are. */
export const perThread = (options: PerThreadOptions): Generator =>
  fromState(options, { states: new PersistentArray(), ended: 0, open: 0, turn: 0 });

function fromState(options: PerThreadOptions, work: Work): Generator {
  const generatorOf = (state: ThreadState | undefined, thread: ThreadId): Generator =>
    state === undefined ? options.begin(thread) : state.generator;
  const self: Generator = {
    step(context) {
      const { threads, timeNs } = context;
      let updated = work;
      // Polls one due thread after another, until one has an operation or none is due.
      for (;;) {
        const { thread, untilNs } = nextDue(options.first, updated, context);
        if (thread === undefined)
          return updated.ended === threads.length
            ? done
            : pending(fromState(options, updated), untilNs);
        const index = threadIndex(threads, thread);
        const step = generatorOf(updated.states.at(index), thread).step(
          restrictContext(context, [thread], () => [thread]),
        );
        if (step.kind === 'operation') {
          const state = { generator: step.next, dueNs: 0, isOpen: true };
          const next = { ...withThreadState(updated, index, state), turn: index + 1 };
          return operationStep({ ...step.operation, thread }, fromState(options, next));
        }
        // The thread has no operation now. A finished one continues as `nothing`. Without a time in
        // the future to wake up at, it sleeps until its next entry.
        const { next, untilNs: dueNs = 0 } = step.kind === 'pending' ? step : { next: nothing };
        updated = withThreadState(updated, index, {
          generator: next,
          dueNs: dueNs > timeNs ? dueNs : Infinity,
          isOpen: false,
        });
      }
    },
    update(context, entry) {
      const thread = context.threadOf(entry.process);
      const index = thread === undefined ? -1 : threadIndex(context.threads, thread);
      if (thread === undefined || index < 0) return self;
      const state = work.states.at(index);
      const generator = generatorOf(state, thread);
      const freeThreads = () => (context.free.includes(thread) ? [thread] : []);
      const next = generator.update(restrictContext(context, [thread], freeThreads), entry);
      // The operation stays open through its own invocation entry, and its completion closes it.
      const isOpen = state?.isOpen === true && entry.type === 'invoke';
      const isSame = next === generator && isOpen === (state?.isOpen ?? false);
      // An entry makes the thread due at once. So an unchanged thread needs no new state only if it
      // has not started, is due already, or has finished.
      if (isSame && (state === undefined || state.dueNs === 0 || next === nothing)) return self;
      return fromState(
        options,
        withThreadState(work, index, { generator: next, dueNs: 0, isOpen }),
      );
    },
  };
  return self;
}

/** The thread whose generator is due; if there is none, when the next one will be. */
function nextDue(
  first: PerThreadOptions['first'],
  { states, ended, open, turn }: Work,
  { threads, free, timeNs }: GeneratorContext,
): { readonly thread?: ThreadId; readonly untilNs?: number } {
  // Every thread is finished or busy.
  if (ended + open === threads.length) return {};
  const isDue = (index: number) => (states.at(index)?.dueNs ?? 0) <= timeNs;
  // Fast path for round-robin order: the thread whose turn it is can go.
  const inTurn = threads[turn % threads.length]!;
  if (first === 'next-in-turn' && isDue(turn % threads.length) && free.includes(inTurn))
    return { thread: inTurn };
  let soonestNs = Infinity;
  let next: ThreadId | undefined;
  let rankMin = Infinity;
  for (const thread of free) {
    const index = threadIndex(threads, thread);
    const dueNs = states.at(index)?.dueNs ?? 0;
    if (dueNs > timeNs) {
      if (dueNs < soonestNs) soonestNs = dueNs;
      continue;
    }
    if (first === 'longest-free') return { thread };
    // Threads before `turn` have had their turn, so they rank behind all others.
    const rank = index < turn ? index + threads.length : index;
    if (rank < rankMin) {
      rankMin = rank;
      next = thread;
    }
  }
  if (next !== undefined) return { thread: next };
  return soonestNs === Infinity ? {} : { untilNs: soonestNs };
}

/** Replaces one thread's state, and adjusts the counts of finished and of busy threads. */
function withThreadState(work: Work, index: number, newState: ThreadState): Work {
  const oldState = work.states.at(index);
  // Both helpers return 1 or 0, so that they can be added to the counts.
  const hasEnded = (state: ThreadState | undefined) => Number(state?.generator === nothing);
  const isBusy = (state: ThreadState | undefined) =>
    Number(state?.isOpen === true && !hasEnded(state));
  return {
    states: work.states.with(
      index,
      hasEnded(newState) ? { ...newState, dueNs: Infinity } : newState,
    ),
    ended: work.ended + hasEnded(newState) - hasEnded(oldState),
    open: work.open + isBusy(newState) - isBusy(oldState),
    turn: work.turn,
  };
}
