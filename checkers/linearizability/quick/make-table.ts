/**
 * Converts a history to a table of columns, so that a million operations take tens of megabytes.
 *
 * Only operations that are completely described by their effects fit. For other histories there is
 * no table: the slower path (problem.ts) reads the history again, and reports errors with their
 * position.
 *
 * `table.ts` describes the fields. An operation's number is the offset of its row in `rows`, and
 * `needsColumn` and the like are the columns (`table.ts`). `rowIndexOf` turns that number into the
 * row's index. An operation's effect is the value that it `needs` to find, the one that it
 * `forbids`, and the one that it `leaves`. Values are numbered, and -1 means none. `meter` counts
 * work and bytes of memory, and throws when the check's budget is spent.
 */
import { DspError } from '../../../src/core/errors.ts';
import { typeNumbers } from '../../../src/core/history/entry-columns.ts';
import type { Key, EntryColumns } from '../../../src/core/history/entry.ts';
import { type PairedEntries, pairEntries } from '../../../src/core/history/paired-entries.ts';
import { internedNumberOf, numbering } from '../../../src/core/data/numbering.ts';
import type { Meter } from '../../meter.ts';
import type { Model } from '../model.ts';
import { effectReader } from './effect-reader.ts';
import {
  endColumn,
  invokedColumn,
  leavesColumn,
  needsColumn,
  optionalEnd,
  rowLength,
  rowIndexOf,
  silent,
  type OperationTable,
} from './table.ts';

/**
 * Undefined for a history that does not fit. Throws `BudgetEnded`, and the errors of `pairEntries`.
 */
export function operationTableOf(
  entries: EntryColumns,
  model: Model,
  failedIsEvidence: boolean,
  meter: Meter,
): OperationTable | undefined {
  if (!model.effect || model.equal || model.partition) return undefined;
  const paired = pairEntries(entries);
  meter.room(bytesPerOperation * paired.invoked.length);
  try {
    return fillTable(entries, paired, model, failedIsEvidence, meter);
  } catch (thrown) {
    if (thrown instanceof DspError) return undefined;
    throw thrown;
  }
}

/** For a row, and the temporary arrays of a pass. */
const bytesPerOperation = 64;

function fillTable(
  entries: EntryColumns,
  { invoked, completed }: PairedEntries,
  model: Model,
  failedIsEvidence: boolean,
  meter: Meter,
): OperationTable | undefined {
  const count = invoked.length;
  const { objects, keys, begins } = objectsIn(entries, invoked);
  // By object, the offset of its next free row.
  const next = begins.slice();
  const required = new Int32Array(keys.length);
  const rows = new Int32Array(rowLength * count);
  const forbids = new Int32Array(count);
  const numbers = new Int32Array(count);
  const eventAt = new Int32Array(entries.length);
  const values = numbering<unknown>();
  internedNumberOf<unknown>(values, model.initial);
  const effect = effectReader(entries, model, values, failedIsEvidence);
  let okCount = 0;
  for (let i = 0; i < count; i++) {
    meter.step();
    const object = objects[i]!;
    const invokedAt = invoked[i]!;
    const completedAt = completed[i]!;
    const number = next[object]!;
    next[object] = number + rowLength;
    numbers[i] = number;
    if (!effect.read(invokedAt, completedAt)) return undefined;
    const isUnknown = completedAt < 0 || entries.type[completedAt] === typeNumbers.info;
    if (!isUnknown && entries.type[completedAt] === typeNumbers.ok) okCount++;
    rows[number + needsColumn] = effect.needs;
    rows[number + leavesColumn] = effect.leaves;
    rows[number + invokedColumn] = invokedAt;
    // The end column also encodes the kind: constrains nothing, of unknown outcome, or required.
    rows[number + endColumn] = !effect.isEvent
      ? silent
      : isUnknown
        ? optionalEnd(completedAt)
        : completedAt;
    if (effect.forbids >= 0) forbids[rowIndexOf(number)] = effect.forbids + 1;
    if (!effect.isEvent) continue;
    // Plus one, so that 0 means no event; negative for the return.
    eventAt[invokedAt] = i + 1;
    if (isUnknown) continue;
    eventAt[completedAt] = -i - 1;
    required[object]!++;
  }
  const table = { count, keys, begins, required, rows, forbids, okCount, eventAt, numbers };
  return { ...table, objects, values: values.values.length };
}

/** The object of each operation, numbered by first occurrence, and the start of its rows. */
function objectsIn({ key, keys }: EntryColumns, invoked: Int32Array) {
  /** By a key's number plus one: its object plus one. */
  const objectOfKey = new Int32Array(keys.length + 1);
  const objectKeys: (Key | undefined)[] = [];
  const objects = new Int32Array(invoked.length);
  const sizes: number[] = [];
  for (let i = 0; i < invoked.length; i++) {
    const number = key[invoked[i]!]!;
    if (objectOfKey[number + 1] === 0) {
      // `push` returns the new length, which is the new object's number plus one.
      objectOfKey[number + 1] = objectKeys.push(keys[number]);
      sizes.push(0);
    }
    const object = objectOfKey[number + 1]! - 1;
    objects[i] = object;
    sizes[object]!++;
  }
  const begins = new Int32Array(sizes.length + 1);
  for (const [object, size] of sizes.entries())
    begins[object + 1] = begins[object]! + rowLength * size;
  return { objects, keys: objectKeys, begins };
}
