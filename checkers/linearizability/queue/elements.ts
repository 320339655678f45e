/**
 * Groups the operations of a queue by element, if no value is enqueued twice.
 *
 * A problem is the numbered operations of one object (`problem.ts`). In `events`, an operation's
 * number stands for its call, and `~number` for its return. Operations numbered from `required` up
 * have an unknown outcome.
 */
import { isQueue, type QueueCall } from '../models/queue.ts';
import type { Atom } from '../models/values.ts';
import type { Problem } from '../problem.ts';
import { momentsOf } from '../witness.ts';

/** An operation of the problem, with the positions of its events. */
export interface OperationSpan {
  readonly number: number;
  readonly call: number;
  /** Infinite if the outcome is unknown. */
  readonly end: number;
}

/** All operations on one value, or a single dequeue that found the queue empty. */
export interface ElementGroup {
  readonly isEmpty: boolean;
  enqueue: OperationSpan | undefined;
  readonly dequeues: OperationSpan[];
}

export interface QueueHistory {
  readonly groups: readonly ElementGroup[];
  /** Dequeues of unknown outcome, in the order of their calls. */
  readonly unknownDequeues: readonly OperationSpan[];
}

/**
 * Undefined for another model or a repeated value. The problem must be an original one, not one
 * that `relax.ts` has weakened.
 */
export function queueHistoryOf(problem: Problem): QueueHistory | undefined {
  if (!isQueue(problem.model)) return undefined;
  const { returnedAt } = momentsOf(problem.events, problem.size);
  const byValue = new Map<Atom, ElementGroup>();
  const groups: ElementGroup[] = [];
  const unknownDequeues: OperationSpan[] = [];
  for (const [call, number] of problem.events.entries()) {
    if (number < 0) continue;
    const span = { number, call, end: number < problem.required ? returnedAt[number]! : Infinity };
    const { kind, element } = problem.calls[number] as QueueCall;
    if (kind === 'dequeue-unknown') {
      unknownDequeues.push(span);
      continue;
    }
    let group = byValue.get(element);
    if (group === undefined) {
      group = { isEmpty: element === null, enqueue: undefined, dequeues: [] };
      groups.push(group);
      if (element !== null) byValue.set(element, group);
    }
    if (kind === 'dequeue') group.dequeues.push(span);
    else if (group.enqueue === undefined) group.enqueue = span;
    else return undefined;
  }
  return { groups: groups.filter(isCertain), unknownDequeues };
}

/**
 * False for an enqueue of unknown outcome whose element was never dequeued. It helps no order, so
 * it is assumed not to have happened.
 */
const isCertain = ({ enqueue, dequeues }: ElementGroup): boolean =>
  dequeues.length > 0 || enqueue!.end !== Infinity;
