/**
 * Decides a queue with unique values in O(n log n), without a search. There is an order unless
 *
 * 1. a value is dequeued twice, or before its enqueue began;
 * 2. real time puts the enqueues of two elements in one order and their dequeues in the other; or
 * 3. at every moment of an empty dequeue some element is certainly in the queue: its enqueue has
 *    returned and its dequeue has not begun.
 *
 * Dequeues of unknown outcome may have removed the elements that no one received. Rules 2 and 3
 * give each such element a deadline for the call of its dequeue, and an enqueue that returned
 * earlier never has a later deadline. So it is best to pair both in that order, and no other
 * pairing needs to be tried.
 *
 * A span is an operation with the positions of its `call` and its `end` among the events.
 * `unanswered` lists the dequeues of unknown outcome.
 */
import type { SearchOutcome } from '../engine.ts';
import type { Problem } from '../problem.ts';
import { type QueueHistory, queueHistoryOf, type OperationSpan } from './elements.ts';

/** Undefined if the problem is not of this kind. `core.ts` locates a violation. */
export function decideQueue(problem: Problem): SearchOutcome | undefined {
  const history = queueHistoryOf(problem);
  if (history === undefined) return undefined;
  const order = orderOf(history);
  const steps = problem.size;
  if (order !== undefined) return { kind: 'linearizable', order, steps };
  return { kind: 'not-linearizable', furthestEvent: lastReturnOf(problem), steps };
}

export const lastReturnOf = ({ events }: Problem): number =>
  events.findLastIndex((event) => event < 0);

/** Returns a linearization, or undefined if there is none. */
export function orderOf(history: QueueHistory): Int32Array | undefined {
  // Pair enqueues with dequeues (rule 1), order the elements (rule 2), find a moment for each empty
  // dequeue (rule 3), and then merge all into one order.
  const paired = elementsOf(history);
  const elements = paired && firstInFirstOut(paired);
  if (elements === undefined) return undefined;
  const empties = history.groups.filter(({ isEmpty }) => isEmpty);
  const cuts = emptyMoments(
    elements,
    empties.map(({ dequeues }) => dequeues[0]!),
  );
  return cuts && scheduled(elements, cuts);
}

interface Element {
  readonly enqueue: OperationSpan;
  readonly dequeue: OperationSpan;
}

/** An operation that takes effect just after the event at this position. */
interface Placed {
  readonly number: number;
  readonly at: number;
}

/** The dequeue of an element that stays in the queue: it begins after all events. */
const never: OperationSpan = { number: -1, call: 2 ** 31, end: Infinity };

/** Undefined if rule 1 is broken. */
function elementsOf({ groups, unknownDequeues }: QueueHistory): Element[] | undefined {
  const elements: Element[] = [];
  const unreceived: OperationSpan[] = [];
  for (const { isEmpty, enqueue, dequeues } of groups) {
    if (isEmpty) continue;
    if (enqueue === undefined || dequeues.length > 1) return undefined;
    const [dequeue] = dequeues;
    if (dequeue === undefined) unreceived.push(enqueue);
    else if (dequeue.end < enqueue.call) return undefined;
    else elements.push(narrowed(enqueue, dequeue));
  }
  for (const [i, enqueue] of sortedBy(unreceived, ({ end }) => end).entries())
    elements.push(narrowed(enqueue, unknownDequeues[i] ?? never));
  return elements;
}

/** An element is enqueued before it is dequeued, which limits both spans. */
const narrowed = (enqueue: OperationSpan, dequeue: OperationSpan): Element => ({
  enqueue: { ...enqueue, end: Math.min(enqueue.end, dequeue.end) },
  dequeue: { ...dequeue, call: Math.max(enqueue.call, dequeue.call) },
});

/**
 * Orders the elements so that both their enqueues and their dequeues respect real time. It is a
 * topological sort over these two sides. Undefined if rule 2 is broken.
 */
function firstInFirstOut(elements: readonly Element[]): Element[] | undefined {
  const order: Element[] = [];
  const numbers = [...elements.keys()];
  /** On how many sides all predecessors of an element are in the order. */
  const readySides = new Uint8Array(elements.length);
  // Each side marks the elements that no unordered element precedes there: those whose call is not
  // after the earliest end among the unordered ones. An element that is ready on both sides is
  // appended to the order.
  const advances = (['enqueue', 'dequeue'] as const).map((side) => {
    const spans = elements.map((element) => element[side]);
    const byCall = sortedBy(numbers, (number) => spans[number]!.call);
    const byEnd = sortedBy(numbers, (number) => spans[number]!.end);
    let called = 0;
    let ended = 0;
    return (): void => {
      while (called < spans.length) {
        while (readySides[byEnd[ended]!] === 2) ended++;
        const next = byCall[called]!;
        if (spans[next]!.call > spans[byEnd[ended]!]!.end) return;
        called++;
        if (++readySides[next]! === 2) order.push(elements[next]!);
      }
    };
  });
  // Alternate between the sides until neither makes progress.
  for (let before = -1; order.length > before;) {
    before = order.length;
    for (const advance of advances) advance();
  }
  return order.length === elements.length ? order : undefined;
}

/** The first possible moment of each empty dequeue, ascending. Undefined if rule 3 is broken. */
function emptyMoments(
  elements: readonly Element[],
  empties: readonly OperationSpan[],
): Placed[] | undefined {
  const arrivals = sortedBy(elements, ({ enqueue }) => enqueue.end);
  const moments: Placed[] = [];
  let moment = 0;
  let arrived = 0;
  for (const { number, call, end } of sortedBy(empties, (span) => span.call)) {
    moment = Math.max(moment, call);
    // An element whose enqueue has returned is in the queue at least until its dequeue is called,
    // so the moment moves past that call.
    while (arrived < arrivals.length && arrivals[arrived]!.enqueue.end <= moment)
      moment = Math.max(moment, arrivals[arrived++]!.dequeue.call);
    if (moment >= end) return undefined;
    moments.push({ number, at: moment });
  }
  return moments;
}

/**
 * Each element passes through the queue between the two empty moments around the call of its
 * dequeue, and every operation takes effect as early as it can.
 */
function scheduled(elements: readonly Element[], cuts: readonly Placed[]): Int32Array {
  // The cuts are the empty moments. Assign each element to a period between two of them.
  const periods = Array.from({ length: cuts.length + 1 }, (): number[] => []);
  let current = 0;
  for (const element of sortedBy([...elements.keys()], (each) => elements[each]!.dequeue.call)) {
    while (current < cuts.length && cuts[current]!.at < elements[element]!.dequeue.call) current++;
    periods[current]!.push(element);
  }
  const placed: Placed[] = [];
  for (const [period, members] of periods.entries()) {
    let enqueuedAt = cuts[period - 1]?.at ?? 0;
    let dequeuedAt = enqueuedAt;
    for (const element of members.toSorted((a, b) => a - b)) {
      const { enqueue, dequeue } = elements[element]!;
      enqueuedAt = Math.max(enqueuedAt, enqueue.call);
      dequeuedAt = Math.max(dequeuedAt, dequeue.call);
      placed.push({ number: enqueue.number, at: enqueuedAt });
      // Behind an element that stays in the queue, an unknown dequeue is not needed.
      if (dequeuedAt < never.call) placed.push({ number: dequeue.number, at: dequeuedAt });
    }
    if (period < cuts.length) placed.push(cuts[period]!);
  }
  return Int32Array.from(
    sortedBy(placed, ({ at }) => at),
    ({ number }) => number,
  );
}

/** Stable, also among infinite keys. */
const sortedBy = <Item>(items: readonly Item[], keyOf: (item: Item) => number): Item[] =>
  items.toSorted((a, b) => keyOf(a) - keyOf(b) || 0);
