/**
 * The priority queue of the simulator's scheduled events, earliest first.
 *
 * It has two parts: a heap, and a short sorted linked list. Most events are network deliveries and
 * disk operations that are due before nearly every timer. In the heap each would travel from the
 * bottom to the top, so they wait in the list. The next event is the earlier of the two fronts.
 */
import { EventHeap, isBefore, type ScheduledEvent } from './event-heap.ts';

/** Bounds the cost of an insertion into the list. */
const listLengthMax = 24;

export interface QueuedEvent extends ScheduledEvent {
  /** Its successor in the list. */
  next: QueuedEvent | undefined;
}

export class EventQueue {
  readonly #heap = new EventHeap();
  /** The earliest event of the list. */
  #head: QueuedEvent | undefined;
  #listLength = 0;

  insert(event: QueuedEvent): void {
    this.#heap.insert(event);
  }

  /** Inserts an event that is probably due soon. Such an event cannot be cancelled. */
  insertSoon(event: QueuedEvent): void {
    if (this.#listLength === listLengthMax) return this.insert(event);
    let earlier: QueuedEvent | undefined;
    let later = this.#head;
    for (; later !== undefined && isBefore(later, event); later = later.next) earlier = later;
    event.next = later;
    if (earlier === undefined) this.#head = event;
    else earlier.next = event;
    this.#listLength += 1;
  }

  cancel(event: ScheduledEvent): void {
    this.#heap.cancel(event);
  }

  first(): ScheduledEvent | undefined {
    const head = this.#head;
    const top = this.#heap.first();
    return head !== undefined && (top === undefined || isBefore(head, top)) ? head : top;
  }

  takeFirst(): ScheduledEvent | undefined {
    const head = this.#head;
    if (head === undefined || this.first() !== head) return this.#heap.takeFirst();
    this.#head = head.next;
    // Unlinked, or an event in V8's old generation would retain its successors until a full GC.
    head.next = undefined;
    this.#listLength -= 1;
    return head;
  }
}
