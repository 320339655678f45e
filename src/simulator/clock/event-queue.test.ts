import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { notInHeap } from './event-heap.ts';
import { EventQueue, type QueuedEvent } from './event-queue.ts';

const step = fc.record({
  action: fc.constantFrom('insert', 'insertSoon', 'insertSoon', 'take'),
  atMs: fc.nat({ max: 50 }),
});

test.prop([fc.array(step, { minLength: 100, maxLength: 300 })])(
  'events leave by time and then in the order of their arrival, however they were inserted',
  (steps) => {
    const queue = new EventQueue();
    const pending: QueuedEvent[] = [];
    const take = (): void => {
      pending.sort((a, b) => a.atMs - b.atMs);
      expect(queue.takeFirst()).toBe(pending.shift());
    };
    for (const [sequence, { action, atMs }] of steps.entries()) {
      if (action === 'take') take();
      else {
        const event = { atMs, sequence, run: () => {}, heapIndex: notInHeap, next: undefined };
        queue[action](event);
        pending.push(event);
      }
    }
    while (pending.length > 0) take();
    expect(queue.first()).toBeUndefined();
  },
);
