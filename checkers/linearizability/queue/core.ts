/**
 * Reduces a violation of a queue with unique values to the few elements that it needs.
 *
 * Removing an element's enqueue and dequeue from a legal order leaves a legal order, and so does
 * removing an empty dequeue. So a violation among some of them proves one of the whole history.
 */
import type { Problem } from '../problem.ts';
import { forgotten, kept, relax } from '../relax.ts';
import { type Group, queueHistoryOf } from './elements.ts';
import { orderOf } from './order.ts';

/** For a problem without an order. Undefined if it is not a queue with unique values. */
export function queueCoreOf(problem: Problem, deadlineMs: number): Problem | undefined {
  const history = queueHistoryOf(problem);
  if (history === undefined) return undefined;
  const { unanswered } = history;
  const received = history.groups.filter(({ dequeues }) => dequeues.length > 0);
  // The proof of a loss needs many unreceived elements and few others, which are removed in bulk.
  let groups: readonly Group[] = [
    ...received,
    ...history.groups.filter(({ dequeues }) => dequeues.length === 0),
  ];
  let workLeft = workMin + workPerGroup * groups.length;
  const reduceTo = (fewer: readonly Group[]): void => {
    workLeft -= fewer.length;
    if (orderOf({ groups: fewer, unanswered }) === undefined) groups = fewer;
  };
  // Proving a loss takes more elements than there are unknown dequeues, so first try without the
  // unreceived elements.
  reduceTo(received);
  const mayContinue = () => workLeft > 0 && performance.now() < deadlineMs;
  for (let size = groups.length; size > 1;) {
    size = Math.ceil(size / 2);
    for (let end = groups.length; end > 0 && mayContinue(); end -= size)
      reduceTo(groups.toSpliced(Math.max(0, end - size), Math.min(size, end)));
  }
  const enqueues = groups.flatMap(({ enqueue }) => enqueue ?? []);
  const dequeues = groups.flatMap((group) => group.dequeues);
  const retention = new Uint8Array(problem.size);
  // The earliest unknown dequeues can do whatever later ones can.
  for (const { number } of [...enqueues, ...dequeues, ...unanswered.slice(0, enqueues.length)])
    retention[number] = number < problem.required ? kept : forgotten;
  return relax(problem, retention).problem;
}

/** Counted in groups examined, so that a busy machine finds the same core as an idle one. */
const workMin = 500_000;
const workPerGroup = 16;
