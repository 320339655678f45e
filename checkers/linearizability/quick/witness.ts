/**
 * Checks every order that is found in a table by the definition: it has each required operation of
 * the object once and none twice, each is legal at its position, and none comes after one that was
 * called after it had returned.
 *
 * An operation's number is the offset of its row in `rows`, and `needsColumn` and the like are the
 * columns (`table.ts`). `rowIndexOf` turns that number into the row's index. State 0 is the initial
 * value, and -1 in a column means no value.
 */
import {
  endColumn,
  invokedColumn,
  leavesColumn,
  needsColumn,
  isRequired,
  rowIndexOf,
  type OperationTable,
} from './table.ts';

export type IsOrder = (object: number, order: Int32Array) => boolean;

/** Returns the check for this table. Its scratch array is reused for all objects. */
export function orderVerifier(table: OperationTable): IsOrder {
  const seen = new Uint8Array(table.count);
  return (object, order) => {
    const isValid = isOrder(table, object, order, seen);
    for (let i = 0; i < order.length; i++) seen[rowIndexOf(order[i]!)] = 0;
    return isValid;
  };
}

function isOrder(
  { rows, forbids, begins, required: requiredCounts }: OperationTable,
  object: number,
  order: Int32Array,
  seen: Uint8Array,
): boolean {
  let state = 0;
  let latestCall = -1;
  let missing = requiredCounts[object]!;
  for (let i = 0; i < order.length; i++) {
    const operation = order[i]!;
    if (operation < begins[object]! || operation >= begins[object + 1]!) return false;
    if (seen[rowIndexOf(operation)] !== 0) return false;
    seen[rowIndexOf(operation)] = 1;
    const invokedAt = rows[operation + invokedColumn]!;
    if (invokedAt > latestCall) latestCall = invokedAt;
    if (isRequired(rows, operation)) {
      missing--;
      if (rows[operation + endColumn]! < latestCall) return false;
    }
    const needed = rows[operation + needsColumn]!;
    if (needed >= 0 && needed !== state) return false;
    // `forbids` stores the one value in which the operation is illegal, plus one.
    if (forbids[rowIndexOf(operation)] === state + 1) return false;
    const leaves = rows[operation + leavesColumn]!;
    if (leaves >= 0) state = leaves;
  }
  return missing === 0;
}
