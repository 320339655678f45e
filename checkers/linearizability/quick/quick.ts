/** Finds orders for the objects of a table in one pass; the others are left to a search. */
import { BudgetEnded, type Meter } from '../../meter.ts';
import { eventsIn } from './events.ts';
import { atEnd, atInvoked, rowLength, silent, sizeOf, type Table } from './table.ts';
import { greedy, passOver } from './greedy.ts';
import type { IsOrder } from './witness.ts';

/**
 * The objects without an order that `isOrder` accepts, and, if the budget ends, those not yet
 * examined.
 */
export function undecidedIn(table: Table, isOrder: IsOrder, meter: Meter): number[] {
  const undecided: number[] = [];
  let eventsOf: ReturnType<typeof eventsIn> | undefined;
  const pass = passOver(table);
  let object = 0;
  try {
    for (; object < table.keys.length; object++) {
      meter.step(sizeOf(table, object));
      const order =
        withoutOverlaps(table, object, pass.order) ??
        greedy(pass, (eventsOf ??= eventsIn(table))(object), meter);
      if (order === undefined || !isOrder(object, order)) undecided.push(object);
    }
  } catch (thrown) {
    if (!(thrown instanceof BudgetEnded)) throw thrown;
    for (; object < table.keys.length; object++) undecided.push(object);
  }
  return undecided;
}

/**
 * The only possible order, written to `room`, if each operation of the object returned before the
 * next was called. That is usual where a history has many more keys than clients.
 */
function withoutOverlaps(
  { rows, begins }: Table,
  object: number,
  room: Int32Array,
): Int32Array | undefined {
  const last = begins[object + 1]!;
  let length = 0;
  let returned = -1;
  for (let operation = begins[object]!; operation < last; operation += rowLength) {
    const end = rows[operation + atEnd]!;
    if (end === silent) continue;
    if (end < 0 || rows[operation + atInvoked]! < returned) return undefined;
    returned = end;
    room[length++] = operation;
  }
  return room.subarray(0, length);
}
