/**
 * Chooses the thread of each operation by the operation itself.
 *
 * Unlike `reserve` it keeps the order of a single sequence of operations: if all threads for an
 * operation are busy, it waits. So the same seed gives the same operations, whichever threads are
 * free.
 */
import type { Generator, OperationSpec, ThreadId } from '../seams/generator.ts';
import { placeOf } from './on-threads.ts';
import { inform, operationStep, passOn, pending } from './step.ts';

/** `place` is the thread's index among the `count` threads of the context, from 0. */
export type Route = (operation: OperationSpec, place: number, count: number) => boolean;

/**
 * Gives each operation to the first free thread that `allows` accepts. It must accept at least one
 * thread for every operation.
 */
export function route(allows: Route, generator: Generator): Generator {
  const self: Generator = {
    step(context) {
      const step = generator.step(context);
      if (step.kind !== 'operation')
        return passOn(step, (next) => (next === generator ? self : route(allows, next)));
      const { threads, free } = context;
      const allowed = (thread: ThreadId) =>
        allows(step.operation, placeOf(threads, thread), threads.length);
      const thread = free.find(allowed);
      if (thread === undefined) return pending(self);
      return operationStep({ ...step.operation, thread }, route(allows, step.next));
    },
    update: (context, entry) =>
      inform(self, generator, context, entry, (next) => route(allows, next)),
  };
  return self;
}
