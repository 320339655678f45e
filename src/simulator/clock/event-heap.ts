/**
 * Scheduled events, earliest first; events of the same moment run in the order in which they were
 * scheduled.
 *
 * A binary heap. Most timers are cancelled before they are due. Each event knows its place, so a
 * cancelled one is removed at once and the heap stays shallow.
 */
export interface ScheduledEvent {
  readonly atMs: number;
  /** Unique, and larger for events that were scheduled later. */
  readonly sequence: number;
  readonly run: () => void;
  /** Its index in the heap, or `nowhere`. */
  place: number;
}

export const nowhere = -1;

export class EventHeap {
  readonly #heap: ScheduledEvent[] = [];

  insert(event: ScheduledEvent): void {
    this.#siftUp(event, this.#heap.push(event) - 1);
  }

  /** Cancels an event; does nothing if it has run or was already cancelled. */
  cancel(event: ScheduledEvent): void {
    const { place } = event;
    if (place === nowhere) return;
    event.place = nowhere;
    const last = this.#heap.pop()!;
    if (last !== event) this.#siftUp(last, this.#sinkGap(place));
  }

  first(): ScheduledEvent | undefined {
    return this.#heap[0];
  }

  takeFirst(): ScheduledEvent | undefined {
    const first = this.first();
    if (first !== undefined) this.cancel(first);
    return first;
  }

  /** Moves a gap down to a leaf by filling it with its earlier child, and returns that leaf. */
  #sinkGap(place: number): number {
    const heap = this.#heap;
    for (let child = 2 * place + 1; child < heap.length; child = 2 * place + 1) {
      if (child + 1 < heap.length && isBefore(heap[child + 1]!, heap[child]!)) child++;
      this.#put(heap[child]!, place);
      place = child;
    }
    return place;
  }

  #siftUp(event: ScheduledEvent, place: number): void {
    while (place > 0) {
      const above = (place - 1) >> 1;
      const parent = this.#heap[above]!;
      if (isBefore(parent, event)) break;
      this.#put(parent, place);
      place = above;
    }
    this.#put(event, place);
  }

  #put(event: ScheduledEvent, place: number): void {
    this.#heap[place] = event;
    event.place = place;
  }
}

export const isBefore = (a: ScheduledEvent, b: ScheduledEvent): boolean =>
  a.atMs < b.atMs || (a.atMs === b.atMs && a.sequence < b.sequence);
