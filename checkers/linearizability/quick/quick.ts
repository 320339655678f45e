/**
 * The quick pass: tries to find an order for each object of a table without backtracking. Objects
 * for which that fails are left to a search.
 *
 * An object is one key of the history. In the table (`table.ts`), an operation's number is the
 * offset of its row, and `invokedColumn` and `endColumn` are the columns with the positions of its
 * invocation and completion.
 */
import { BudgetEnded, type Meter } from '../../meter.ts';
import { eventsByObject } from './events.ts';
import {
  endColumn,
  invokedColumn,
  rowLength,
  silent,
  objectSizeOf,
  type OperationTable,
} from './table.ts';
import { greedy, passOver } from './greedy.ts';
import type { IsOrder } from './witness.ts';

/**
 * Returns the objects for which no order was found that `isOrder` accepts. If the budget ends, that
 * includes the objects not yet examined.
 */
export function undecidedIn(table: OperationTable, isOrder: IsOrder, meter: Meter): number[] {
  const undecided: number[] = [];
  // Built on first use, because objects without overlaps do not need it.
  let eventsOf: ReturnType<typeof eventsByObject> | undefined;
  const pass = passOver(table);
  let object = 0;
  try {
    for (; object < table.keys.length; object++) {
      meter.step(objectSizeOf(table, object));
      const order =
        withoutOverlaps(table, object, pass.order) ??
        greedy(pass, (eventsOf ??= eventsByObject(table))(object), meter);
      if (order === undefined || !isOrder(object, order)) undecided.push(object);
    }
  } catch (thrown) {
    if (!(thrown instanceof BudgetEnded)) throw thrown;
    for (; object < table.keys.length; object++) undecided.push(object);
  }
  return undecided;
}

/**
 * Returns the only possible order, written to `buffer`, if each operation of the object returned
 * before the next was called. That is common if a history has many more keys than clients.
 */
function withoutOverlaps(
  { rows, begins }: OperationTable,
  object: number,
  buffer: Int32Array,
): Int32Array | undefined {
  const last = begins[object + 1]!;
  let length = 0;
  let returned = -1;
  for (let operation = begins[object]!; operation < last; operation += rowLength) {
    const end = rows[operation + endColumn]!;
    // A `silent` operation constrains nothing. Any other negative end means an unknown outcome.
    if (end === silent) continue;
    if (end < 0 || rows[operation + invokedColumn]! < returned) return undefined;
    returned = end;
    buffer[length++] = operation;
  }
  return buffer.subarray(0, length);
}
