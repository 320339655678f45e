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

export const endingFaults = (load: Generator): Generator => tracking(load, new Map());

function tracking(load: Generator, latest: Latest): Generator {
  const self: Generator = {
    step(context) {
      const step = load.step(context);
      if (step.kind === 'done') return afterLoad(context, latest);
      return mapNext(step, (next) => tracking(next, latest));
    },
    update(context, entry) {
      const thread = context.threadOf(entry.process);
      if (typeof thread === 'string')
        return tracking(load.update(context, entry), new Map(latest).set(thread, entry.f));
      return updateChild(self, load, context, entry, (next) => tracking(next, latest));
    },
  };
  return self;
}

/** Once all busy threads are nemeses that are stopping, stops one fault that is still active. */
function afterLoad({ threads, free }: GeneratorContext, latest: Latest): Step {
  const busy = [...new Set(threads).difference(new Set(free))];
  const isStopping = (thread: ThreadId): boolean => latest.get(thread) === 'stop';
  const thread = threads.find((each) => latest.get(each) === 'start');
  if (thread === undefined || !busy.some(isStopping)) return done;
  const next = tracking(nothing, latest);
  if (!busy.every(isStopping)) return pending(next);
  return operationStep({ f: 'stop', value: null, thread }, next);
}
