import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { EventHeap, notInHeap, type ScheduledEvent } from './event-heap.ts';

const event = (atMs: number, sequence: number): ScheduledEvent => ({
  atMs,
  sequence,
  run: () => {},
  heapIndex: notInHeap,
});

function takeAll(heap: EventHeap): ScheduledEvent[] {
  const taken: ScheduledEvent[] = [];
  for (let next = heap.takeFirst(); next !== undefined; next = heap.takeFirst()) taken.push(next);
  return taken;
}

/** The reference implementation: a list that is sorted again each time. */
const inOrder = (events: readonly ScheduledEvent[]): ScheduledEvent[] =>
  events.toSorted((a, b) => a.atMs - b.atMs || a.sequence - b.sequence);

describe('an event heap', () => {
  test.prop([fc.array(fc.nat({ max: 20 }), { maxLength: 200 })])(
    'returns events by time, and those of the same time in the order of scheduling',
    (times) => {
      const heap = new EventHeap();
      const events = times.map(event);
      for (const each of events) heap.insert(each);
      expect(takeAll(heap)).toEqual(inOrder(events));
    },
  );

  const step = fc.oneof(
    fc.record({ do: fc.constant('insert' as const), atMs: fc.nat({ max: 50 }) }),
    fc.constant({ do: 'take' as const }),
    fc.record({ do: fc.constant('cancel' as const), which: fc.nat() }),
  );
  test.prop([fc.array(step, { maxLength: 300 })])(
    'never returns a cancelled event, in any mix of inserting, taking and cancelling',
    (steps) => {
      const heap = new EventHeap();
      let pending: ScheduledEvent[] = [];
      let sequence = 0;
      for (const each of steps) {
        if (each.do === 'insert') {
          const added = event(each.atMs, sequence++);
          heap.insert(added);
          pending.push(added);
        } else if (each.do === 'take') {
          const [first] = inOrder(pending);
          expect(heap.takeFirst()).toBe(first);
          pending = pending.filter((one) => one !== first);
        } else if (pending.length > 0) {
          const [cancelled] = pending.splice(each.which % pending.length, 1);
          heap.cancel(cancelled!);
        }
      }
      expect(takeAll(heap)).toEqual(inOrder(pending));
    },
  );

  test('keeps all other events when it removes thousands of cancelled ones', () => {
    const heap = new EventHeap();
    const events = Array.from({ length: 5000 }, (_, n) => event((n * 7919) % 1000, n));
    for (const each of events) heap.insert(each);
    const kept = events.filter((_, n) => n % 10 === 0);
    for (const each of events) if (!kept.includes(each)) heap.cancel(each);
    expect(takeAll(heap)).toEqual(inOrder(kept));
  });

  test('has no first event when it is empty', () => {
    const heap = new EventHeap();
    expect(heap.first()).toBeUndefined();
    expect(heap.takeFirst()).toBeUndefined();
  });
});
