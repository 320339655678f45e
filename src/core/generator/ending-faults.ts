/**
 * Stops the remaining faults when the load is over and one nemesis is still busy stopping.
 *
 * A restart is complete when its node is ready, and many servers are ready only when they reach
 * their peers. The heal phase begins only when no operation is open. Without this, a partition
 * would last until the restart timed out or the server gave up, and the server would be blamed.
 */
import type { Generator, GeneratorContext, Step, ThreadId } from '../seams/generator.ts';
import { done, updateChild, nothing, operationStep, mapNext, pending } from './step.ts';

/** The `f` of each nemesis's latest operation. */
type Latest = ReadonlyMap<ThreadId, string>;

/** Wraps the generator of the load, so that `afterLoad` takes over when it is done. */
export const endingFaults = (load: Generator): Generator => tracking(load, new Map());

/** Behaves like `load`, and remembers whether each nemesis last started or stopped a fault. */
function tracking(load: Generator, latest: Latest): Generator {
  const self: Generator = {
    step(context) {
      const step = load.step(context);
      if (step.kind === 'done') return afterLoad(context, latest);
      return mapNext(step, (next) => tracking(next, latest));
    },
    update(context, entry) {
      const thread = context.threadOf(entry.process);
      // Only the threads of nemeses have names; those of clients are numbers.
      if (typeof thread === 'string')
        return tracking(load.update(context, entry), new Map(latest).set(thread, entry.f));
      return updateChild(self, load, context, entry, (next) => tracking(next, latest));
    },
  };
  return self;
}

/**
 * The next step after the load. It is done if no fault is active, or if no nemesis is busy stopping
 * one. Otherwise it waits until all busy threads are stopping nemeses, and then stops one fault
 * that is still active.
 */
function afterLoad({ threads, free }: GeneratorContext, latest: Latest): Step {
  const busy = [...new Set(threads).difference(new Set(free))];
  const isStopping = (thread: ThreadId): boolean => latest.get(thread) === 'stop';
  const activeNemesis = threads.find((each) => latest.get(each) === 'start');
  if (activeNemesis === undefined || !busy.some(isStopping)) return done;
  const next = tracking(nothing, latest);
  if (!busy.every(isStopping)) return pending(next);
  return operationStep({ f: 'stop', value: null, thread: activeNemesis }, next);
}
