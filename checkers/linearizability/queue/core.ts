/**
 * Reduces a violation of a queue with unique values to the few elements that it needs.
 *
 * Removing an element's enqueue and dequeue from a legal order leaves a legal order, and so does
 * removing an empty dequeue. So a violation among some of them proves one of the whole history.
 *
 * A group is the enqueue and the dequeues of one element, or one dequeue that found the queue
 * empty. `unanswered` lists the dequeues of unknown outcome, and an element is "received" if a
 * dequeue returned it.
 */
import type { Problem } from '../problem.ts';
import { forgotten, kept, relax } from '../relax.ts';
import { type ElementGroup, queueHistoryOf } from './elements.ts';
import { orderOf } from './order.ts';

/**
 * Reduces a problem that is known not to be linearizable. Undefined if it is not a queue with
 * unique values.
 */
export function queueCoreOf(problem: Problem, deadlineMs: number): Problem | undefined {
  const history = queueHistoryOf(problem);
  if (history === undefined) return undefined;
  const { unknownDequeues } = history;
  const received = history.groups.filter(({ dequeues }) => dequeues.length > 0);
  // Received groups go first, so that they are adjacent and can be removed in large chunks: the
  // proof of a lost element needs few of them.
  let groups: readonly ElementGroup[] = [
    ...received,
    ...history.groups.filter(({ dequeues }) => dequeues.length === 0),
  ];
  let workLeft = workMin + workPerGroup * groups.length;
  // Keeps the smaller list if it still has no legal order.
  const tryReduceTo = (fewer: readonly ElementGroup[]): void => {
    workLeft -= fewer.length;
    if (orderOf({ groups: fewer, unknownDequeues }) === undefined) groups = fewer;
  };
  // First try without any unreceived element. A proof that uses them is long: it takes more of them
  // than there are unknown dequeues, each of which could have removed one.
  tryReduceTo(received);
  const mayContinue = () => workLeft > 0 && performance.now() < deadlineMs;
  // Delta debugging: try to remove chunks of half the size in each round, from the end.
  for (let size = groups.length; size > 1;) {
    size = Math.ceil(size / 2);
    for (let end = groups.length; end > 0 && mayContinue(); end -= size)
      tryReduceTo(groups.toSpliced(Math.max(0, end - size), Math.min(size, end)));
  }
  const enqueues = groups.flatMap(({ enqueue }) => enqueue ?? []);
  const dequeues = groups.flatMap((group) => group.dequeues);
  const retention = new Uint8Array(problem.size);
  // Keep the remaining groups, and one unknown dequeue for each enqueue. The earliest are enough,
  // because they can do whatever later ones can. Operations of unknown outcome keep only their
  // call.
  for (const { number } of [...enqueues, ...dequeues, ...unknownDequeues.slice(0, enqueues.length)])
    retention[number] = number < problem.required ? kept : forgotten;
  return relax(problem, retention).problem;
}

/** Counted in groups examined, so that a busy machine finds the same core as an idle one. */
const workMin = 500_000;
const workPerGroup = 16;
