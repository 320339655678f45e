/**
 * Ends the faults that are left when the load is over and only waits for a nemesis to stop.
 *
 * A restart is complete when its node is ready, and many servers are ready only when they reach
 * their peers. Healing begins when no operation is open. A partition would therefore last until the
 * restart has timed out, or until the server has given up, which would count against it.
 */
import type { Generator, GeneratorContext, Step, ThreadId } from '../seams/generator.ts';
import { done, updateChild, nothing, operationStep, mapNext, pending } from './step.ts';

/** The `f` of each nemesis's latest operation. */
type Latest = ReadonlyMap<ThreadId, string>;

export const endingFaults = (load: Generator): Generator => following(load, new Map());

function following(load: Generator, latest: Latest): Generator {
  const self: Generator = {
    step(context) {
      const step = load.step(context);
      if (step.kind === 'done') return afterLoad(context, latest);
      return mapNext(step, (next) => following(next, latest));
    },
    update(context, entry) {
      const thread = context.threadOf(entry.process);
      if (typeof thread === 'string')
        return following(load.update(context, entry), new Map(latest).set(thread, entry.f));
      return updateChild(self, load, context, entry, (next) => following(next, latest));
    },
  };
  return self;
}

function afterLoad({ threads, free }: GeneratorContext, latest: Latest): Step {
  const busy = [...new Set(threads).difference(new Set(free))];
  const isStopping = (thread: ThreadId): boolean => latest.get(thread) === 'stop';
  const thread = threads.find((each) => latest.get(each) === 'start');
  if (thread === undefined || !busy.some(isStopping)) return done;
  const next = following(nothing, latest);
  if (!busy.every(isStopping)) return pending(next);
  return operationStep({ f: 'stop', value: null, thread }, next);
}
