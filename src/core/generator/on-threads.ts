/**
 * Restricts a generator to some threads. It receives only entries of these threads and sees no
 * others, so `synchronize`, `eachThread` and `reserve` inside it apply to these threads only.
 */
import { harnessError } from '../errors.ts';
import { nemesisProcess, type ProcessId } from '../history/entry.ts';
import type { Generator, GeneratorContext, Step, ThreadId } from '../seams/generator.ts';
import { updateChild, operationStep, mapNext, pending } from './step.ts';

/** `index` is the thread's position in the context, from 0. */
export type ThreadChoice = (thread: ThreadId, index: number) => boolean;

/**
 * Restricts the generator to threads for which `chosen` is true. `label` describes them in the
 * error if there are none.
 */
export function onThreads(chosen: ThreadChoice, generator: Generator, label = 'chosen'): Generator {
  return restricted(selector(chosen, label), generator);
}

/** Client threads only. */
export const onClients = (generator: Generator): Generator =>
  onThreads(isClient, generator, 'client');

const isClient = (thread: ThreadId): boolean => typeof thread === 'number';

/** The thread of one nemesis only. */
export function onNemesis(family: string, generator: Generator): Generator {
  const nemesis = nemesisProcess(family);
  return dormant(
    nemesis,
    onThreads((thread) => thread === nemesis, generator, nemesis),
  );
}

/**
 * Does not poll the generator again before `untilNs`, unless its nemesis records an entry. A
 * nemesis waits for seconds, and would otherwise be polled several times per client operation.
 */
function dormant(nemesis: ProcessId, generator: Generator, untilNs?: number): Generator {
  const poll = (context: GeneratorContext): Step => {
    const step = generator.step(context);
    const wakeNs = step.kind === 'pending' ? step.untilNs : undefined;
    return mapNext(step, (next) =>
      next === generator && wakeNs === untilNs ? self : dormant(nemesis, next, wakeNs),
    );
  };
  const self: Generator = {
    step: (context) =>
      untilNs !== undefined && context.timeNs < untilNs ? waiting : poll(context),
    update: (context, entry) =>
      entry.process === nemesis ? dormant(nemesis, generator.update(context, entry)) : self,
  };
  const waiting = pending(self, untilNs);
  return self;
}

/**
 * A copy of the context that contains only `threads`. The free ones are computed on first access,
 * because most generators do not need them in `update`.
 */
export function restrictContext(
  context: GeneratorContext,
  threads: readonly ThreadId[],
  freeOf: () => readonly ThreadId[],
): GeneratorContext {
  return new RestrictedContext(context, threads, freeOf);
}

/** A class, because this is created for every generator at every step. */
class RestrictedContext implements GeneratorContext {
  readonly timeNs: number;
  readonly threads: readonly ThreadId[];
  readonly #context: GeneratorContext;
  readonly #freeOf: () => readonly ThreadId[];
  #free: readonly ThreadId[] | undefined;

  constructor(
    context: GeneratorContext,
    threads: readonly ThreadId[],
    freeOf: () => readonly ThreadId[],
  ) {
    this.timeNs = context.timeNs;
    this.threads = threads;
    this.#context = context;
    this.#freeOf = freeOf;
  }

  get free(): readonly ThreadId[] {
    return (this.#free ??= this.#freeOf());
  }

  processOf(thread: ThreadId): ProcessId {
    return this.#context.processOf(thread);
  }

  threadOf(process: ProcessId): ThreadId | undefined {
    return this.#context.threadOf(process);
  }
}

/** The index of a thread, or -1. Clients' numbers have no gaps, so their index can be computed. */
export function threadIndex(threads: readonly ThreadId[], thread: ThreadId): number {
  const index = typeof thread === 'number' ? thread - Number(threads[0]) : -1;
  return threads[index] === thread ? index : threads.indexOf(thread);
}

/** The chosen threads, the other ones, and a fast test for whether a thread is chosen. */
interface Selection {
  readonly threads: readonly ThreadId[];
  readonly others: readonly ThreadId[];
  readonly has: (thread: ThreadId) => boolean;
}

type Selector = (threads: readonly ThreadId[]) => Selection;

/** Caches the last selection, because the threads of a run rarely change. */
function selector(chosen: ThreadChoice, label: string): Selector {
  let cachedFor: readonly ThreadId[] | undefined;
  let selection: Selection | undefined;
  return (threads) => {
    if (selection !== undefined && threads === cachedFor) return selection;
    const selected = threads.filter(chosen);
    if (selected.length === 0)
      throw harnessError(
        `a generator wants a ${label} thread, and there is none among ${threads.join(', ')}`,
      );
    const members = new Set(selected);
    const others = threads.filter((thread) => !members.has(thread));
    cachedFor = threads;
    // If exactly the clients are chosen, a test of the type replaces the lookup in the set.
    const areClients = threads.every((thread) => members.has(thread) === isClient(thread));
    const has = areClients ? isClient : (thread: ThreadId) => members.has(thread);
    return (selection = { threads: selected, others, has });
  };
}

/** Runs `generator` in a context that has only the selected threads. */
function restricted(select: Selector, generator: Generator): Generator {
  const self: Generator = {
    step(context) {
      const inner = narrow(context, select(context.threads));
      const step = mapNext(generator.step(inner), (next) =>
        next === generator ? self : restricted(select, next),
      );
      // An operation without a thread could run on any free one, so it is bound to a selected one.
      if (step.kind !== 'operation' || step.operation.thread !== undefined) return step;
      return operationStep({ ...step.operation, thread: inner.free[0]! }, step.next);
    },
    update(context, entry) {
      const selection = select(context.threads);
      const thread = context.threadOf(entry.process);
      if (thread === undefined || !selection.has(thread)) return self;
      const inner = narrow(context, selection);
      return updateChild(self, generator, inner, entry, (next) => restricted(select, next));
    },
  };
  return self;
}

const narrow = (context: GeneratorContext, selection: Selection): GeneratorContext =>
  restrictContext(context, selection.threads, () => freeOf(context, selection));

/**
 * The free threads among the selected ones, longest free first. If only a few threads are excluded
 * (nemeses), removing them is faster than testing thousands of clients.
 */
function freeOf(
  { free }: GeneratorContext,
  { threads, others, has }: Selection,
): readonly ThreadId[] {
  if (threads.length === 1) return free.includes(threads[0]!) ? threads : [];
  if (others.length > fewThreads || threads.length <= fewThreads) return free.filter(has);
  const remaining = free.slice();
  for (const other of others) {
    const index = remaining.indexOf(other);
    if (index >= 0) remaining.splice(index, 1);
  }
  return remaining;
}

const fewThreads = 16;
