/**
 * Scheduled events, earliest first; events of the same moment run in the order in which they were
 * scheduled.
 *
 * A binary heap. Most timers are cancelled before they are due. Each event stores its index, so a
 * cancelled one is removed at once and the heap stays shallow.
 */
export interface ScheduledEvent {
  readonly atMs: number;
  /** Unique, and larger for events that were scheduled later. */
  readonly sequence: number;
  readonly run: () => void;
  /** Its index in the heap, or `nowhere`. */
  heapIndex: number;
}

export const notInHeap = -1;

export class EventHeap {
  readonly #heap: ScheduledEvent[] = [];

  insert(event: ScheduledEvent): void {
    this.#siftUp(event, this.#heap.push(event) - 1);
  }

  /** Cancels an event; does nothing if it has run or was already cancelled. */
  cancel(event: ScheduledEvent): void {
    const { heapIndex: index } = event;
    if (index === notInHeap) return;
    event.heapIndex = notInHeap;
    const last = this.#heap.pop()!;
    // Removing the event leaves a gap. The gap sinks to a leaf, where the heap's last event fills
    // it and then rises to its correct position.
    if (last !== event) this.#siftUp(last, this.#sinkGap(index));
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
  #sinkGap(index: number): number {
    const heap = this.#heap;
    for (let child = 2 * index + 1; child < heap.length; child = 2 * index + 1) {
      if (child + 1 < heap.length && isBefore(heap[child + 1]!, heap[child]!)) child++;
      this.#put(heap[child]!, index);
      index = child;
    }
    return index;
  }

  /** Stores the event at the free position `index`, or higher up while it precedes its parent. */
  #siftUp(event: ScheduledEvent, index: number): void {
    while (index > 0) {
      const parentIndex = (index - 1) >> 1;
      const parent = this.#heap[parentIndex]!;
      if (isBefore(parent, event)) break;
      this.#put(parent, index);
      index = parentIndex;
    }
    this.#put(event, index);
  }

  #put(event: ScheduledEvent, index: number): void {
    this.#heap[index] = event;
    event.heapIndex = index;
  }
}

export const isBefore = (a: ScheduledEvent, b: ScheduledEvent): boolean =>
  a.atMs < b.atMs || (a.atMs === b.atMs && a.sequence < b.sequence);
