/**
 * Chooses the thread of each operation by the operation itself.
 *
 * Unlike `reserve` it keeps the order of a single sequence of operations: if all threads for an
 * operation are busy, it waits. So the same seed gives the same operations, whichever threads are
 * free.
 */
import type { Generator, OperationSpec, ThreadId } from '../seams/generator.ts';
import { threadIndex } from './on-threads.ts';
import { updateChild, operationStep, mapNext, pending } from './step.ts';

/** `index` is the thread's position among the `count` threads of the context, from 0. */
export type Route = (operation: OperationSpec, index: number, count: number) => boolean;

/**
 * Gives each operation to the first free thread that `allows` accepts. It must accept at least one
 * thread for every operation.
 */
export function route(allows: Route, generator: Generator): Generator {
  const self: Generator = {
    step(context) {
      const step = generator.step(context);
      if (step.kind !== 'operation')
        return mapNext(step, (next) => (next === generator ? self : route(allows, next)));
      const { threads, free } = context;
      const allowed = (thread: ThreadId) =>
        allows(step.operation, threadIndex(threads, thread), threads.length);
      const thread = free.find(allowed);
      if (thread === undefined) return pending(self);
      return operationStep({ ...step.operation, thread }, route(allows, step.next));
    },
    update: (context, entry) =>
      updateChild(self, generator, context, entry, (next) => route(allows, next)),
  };
  return self;
}
