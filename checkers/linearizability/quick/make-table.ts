/**
 * Converts a history to a table of columns, so that a million operations take tens of megabytes.
 *
 * Only operations that are completely described by their effects fit. For other histories there is
 * no table: the slower path (problem.ts) reads the history again, and reports errors with their
 * position.
 */
import { DspError } from '../../../src/core/errors.ts';
import { typeNumbers } from '../../../src/core/history/entry-columns.ts';
import type { Key, EntryColumns } from '../../../src/core/history/entry.ts';
import { type PairedEntries, pairEntries } from '../../../src/core/history/paired-entries.ts';
import { numberOf, numbering } from '../../../src/core/data/numbering.ts';
import type { Meter } from '../../meter.ts';
import type { Model } from '../model.ts';
import { effectReader } from './effect-reader.ts';
import {
  atEnd,
  atInvoked,
  atLeaves,
  atNeeds,
  optionalEnd,
  rowLength,
  rowOf,
  silent,
  type Table,
} from './table.ts';

/**
 * Undefined for a history that does not fit. Throws `BudgetEnded`, and the errors of `pairEntries`.
 */
export function tableOf(
  entries: EntryColumns,
  model: Model,
  failedIsEvidence: boolean,
  meter: Meter,
): Table | undefined {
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
): Table | undefined {
  const count = invoked.length;
  const { objects, keys, begins } = objectsIn(entries, invoked);
  const next = begins.slice();
  const required = new Int32Array(keys.length);
  const rows = new Int32Array(rowLength * count);
  const forbids = new Int32Array(count);
  const numbers = new Int32Array(count);
  const eventAt = new Int32Array(entries.length);
  const values = numbering<unknown>();
  numberOf<unknown>(values, model.initial);
  const effect = effectReader(entries, model, values, failedIsEvidence);
  let okCount = 0;
  for (let i = 0; i < count; i++) {
    meter.step();
    const object = objects[i]!;
    const from = invoked[i]!;
    const to = completed[i]!;
    const number = next[object]!;
    next[object] = number + rowLength;
    numbers[i] = number;
    if (!effect.read(from, to)) return undefined;
    const isUnknown = to < 0 || entries.type[to] === typeNumbers.info;
    if (!isUnknown && entries.type[to] === typeNumbers.ok) okCount++;
    rows[number + atNeeds] = effect.needs;
    rows[number + atLeaves] = effect.leaves;
    rows[number + atInvoked] = from;
    rows[number + atEnd] = !effect.isEvent ? silent : isUnknown ? optionalEnd(to) : to;
    if (effect.forbids >= 0) forbids[rowOf(number)] = effect.forbids + 1;
    if (!effect.isEvent) continue;
    eventAt[from] = i + 1;
    if (isUnknown) continue;
    eventAt[to] = -i - 1;
    required[object]!++;
  }
  const table = { count, keys, begins, required, rows, forbids, okCount, eventAt, numbers };
  return { ...table, objects, values: values.values.length };
}

/** The object of each operation, numbered by first occurrence, and the start of its rows. */
function objectsIn({ key, keys }: EntryColumns, invoked: Int32Array) {
  /** By a key's number plus one: its object plus one. */
  const known = new Int32Array(keys.length + 1);
  const objectKeys: (Key | undefined)[] = [];
  const objects = new Int32Array(invoked.length);
  const sizes: number[] = [];
  for (let i = 0; i < invoked.length; i++) {
    const number = key[invoked[i]!]!;
    if (known[number + 1] === 0) {
      known[number + 1] = objectKeys.push(keys[number]);
      sizes.push(0);
    }
    const object = known[number + 1]! - 1;
    objects[i] = object;
    sizes[object]!++;
  }
  const begins = new Int32Array(sizes.length + 1);
  for (const [object, size] of sizes.entries())
    begins[object + 1] = begins[object]! + rowLength * size;
  return { objects, keys: objectKeys, begins };
}
