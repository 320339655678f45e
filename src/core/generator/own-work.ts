/**
 * Runs a separate generator for each thread.
 *
 * With thousands of threads few have something to do at a given moment, and `step` is called after
 * every completion. So a thread's generator is only called when its thread is free and it is due:
 * at the time that it returned, or after an entry of its thread, because it depends on nothing
 * else.
 */
import type { Generator, GeneratorContext, ThreadId } from '../seams/generator.ts';
import { placeOf, restrict } from './on-threads.ts';
import { Places } from './places.ts';
import { done, nothing, operationStep, pending } from './step.ts';

export interface WorkOptions {
  /** The thread's generator. Must be a pure function of the thread. */
  readonly begin: (thread: ThreadId) => Generator;
  /** Which thread comes first if several have an operation. */
  readonly first: 'longest-free' | 'next-in-turn';
}

/** The state of one thread. */
interface Own {
  readonly generator: Generator;
  /**
   * When to call the generator again; infinite if only an entry of its thread can change its
   * result.
   */
  readonly dueNs: number;
  readonly isOpen: boolean;
}

interface Work {
  /** By the thread's index; absent for a thread that has not begun. */
  readonly own: Places<Own>;
  /** The number of threads whose generator is done. */
  readonly ended: number;
  /** The number of other threads with an open operation. */
  readonly open: number;
  /** The index after that of the thread with the last operation. */
  readonly turn: number;
}

/** Done when the generators of all threads are. */
export const ownWork = (options: WorkOptions): Generator =>
  working(options, { own: new Places(), ended: 0, open: 0, turn: 0 });

function working(options: WorkOptions, work: Work): Generator {
  const generatorOf = (own: Own | undefined, thread: ThreadId): Generator =>
    own === undefined ? options.begin(thread) : own.generator;
  const self: Generator = {
    step(context) {
      const { threads, timeNs } = context;
      let after = work;
      for (;;) {
        const { thread, untilNs } = nextDue(options.first, after, context);
        if (thread === undefined)
          return after.ended === threads.length ? done : pending(working(options, after), untilNs);
        const place = placeOf(threads, thread);
        const step = generatorOf(after.own.at(place), thread).step(
          restrict(context, [thread], () => [thread]),
        );
        if (step.kind === 'operation') {
          const own = { generator: step.next, dueNs: 0, isOpen: true };
          const next = { ...changed(after, place, own), turn: place + 1 };
          return operationStep({ ...step.operation, thread }, working(options, next));
        }
        const { next, untilNs: dueNs = 0 } = step.kind === 'pending' ? step : { next: nothing };
        after = changed(after, place, {
          generator: next,
          dueNs: dueNs > timeNs ? dueNs : Infinity,
          isOpen: false,
        });
      }
    },
    update(context, entry) {
      const thread = context.threadOf(entry.process);
      const place = thread === undefined ? -1 : placeOf(context.threads, thread);
      if (thread === undefined || place < 0) return self;
      const own = work.own.at(place);
      const generator = generatorOf(own, thread);
      const isFree = () => (context.free.includes(thread) ? [thread] : []);
      const next = generator.update(restrict(context, [thread], isFree), entry);
      const isOpen = own?.isOpen === true && entry.type === 'invoke';
      const isSame = next === generator && isOpen === (own?.isOpen ?? false);
      if (isSame && (own === undefined || own.dueNs === 0 || next === nothing)) return self;
      return working(options, changed(work, place, { generator: next, dueNs: 0, isOpen }));
    },
  };
  return self;
}

/** The thread whose generator is due; if there is none, when the next one will be. */
function nextDue(
  first: WorkOptions['first'],
  { own, ended, open, turn }: Work,
  { threads, free, timeNs }: GeneratorContext,
): { readonly thread?: ThreadId; readonly untilNs?: number } {
  if (ended + open === threads.length) return {};
  const isDue = (place: number) => (own.at(place)?.dueNs ?? 0) <= timeNs;
  const inTurn = threads[turn % threads.length]!;
  if (first === 'next-in-turn' && isDue(turn % threads.length) && free.includes(inTurn))
    return { thread: inTurn };
  let soonestNs = Infinity;
  let next: ThreadId | undefined;
  let waitMin = Infinity;
  for (const thread of free) {
    const place = placeOf(threads, thread);
    const dueNs = own.at(place)?.dueNs ?? 0;
    if (dueNs > timeNs) {
      if (dueNs < soonestNs) soonestNs = dueNs;
      continue;
    }
    if (first === 'longest-free') return { thread };
    const wait = place < turn ? place + threads.length : place;
    if (wait < waitMin) [waitMin, next] = [wait, thread];
  }
  if (next !== undefined) return { thread: next };
  return soonestNs === Infinity ? {} : { untilNs: soonestNs };
}

function changed(work: Work, place: number, now: Own): Work {
  const before = work.own.at(place);
  const hasEnded = (own: Own | undefined) => Number(own?.generator === nothing);
  const waits = (own: Own | undefined) => Number(own?.isOpen === true && !hasEnded(own));
  return {
    own: work.own.with(place, hasEnded(now) ? { ...now, dueNs: Infinity } : now),
    ended: work.ended + hasEnded(now) - hasEnded(before),
    open: work.open + waits(now) - waits(before),
    turn: work.turn,
  };
}
