/**
 * The fast path for EDN and JSON histories. It adds simple operations to the history's columns
 * straight from the file's bytes, and leaves all others to the complete reader of the format. Both
 * give the same history, which the tests beside this file check.
 *
 * The columns are one array for each field, with one row for each entry. They store processes,
 * functions, keys and values as numbers, and the items of lists in `columns.lists`.
 */
import { absent, entryTypes, newRow } from '../../../core/history/entry-columns.ts';
import { beginList, dropLists } from '../../../core/history/lists.ts';
import { internedNumberOf } from '../../../core/data/numbering.ts';
import { isSpace } from '../edn-tokens.ts';
import { leftOut } from '../admission.ts';
import type { HistoryInProgress } from '../in-progress.ts';
import { needsValue } from '../needed-values.ts';
import { bits, emptyQuickRecord, type QuickRecord, readQuickRecord, tablesOf } from './record.ts';
import { codes, type ByteCursor, byteCursor, pointAt } from './values.ts';

export interface QuickForm {
  readonly notation: 'edn' | 'json';
  /** The entries are dsp's own: their indexes have no gaps, and each has a time. */
  readonly isOwn?: boolean;
  /** Each operation must be on a separate line. */
  readonly isByLine?: boolean;
  readonly needsKey?: boolean;
}

export interface QuickReader {
  /** The line that `read` is at. */
  line: number;
  /**
   * Adds consecutive simple operations from offset `from`, and returns the offset of the first one
   * that it cannot read. `bytes` must have a line break at or after `end`, where reading stops.
   */
  read(bytes: Buffer, from: number, end: number): number;
}

/** If `entries` is undefined, the reader reads nothing and leaves all to the complete reader. */
export function quickReader(entries: HistoryInProgress | undefined, form: QuickForm): QuickReader {
  if (entries === undefined) return { line: 0, read: (_, from) => from };
  const { columns } = entries;
  const cursor = byteCursor(columns, form.notation === 'json');
  const tables = tablesOf(columns);
  const record = emptyQuickRecord();
  /** Adds the operation at the cursor. Returns false, and adds no entry, if it is not simple. */
  const readOne = (line: number): boolean => {
    const { length: listsLengthBefore } = columns.lists;
    const begin = beginList();
    const isRead =
      readQuickRecord(cursor, tables, record) &&
      (form.isByLine !== true || endsLine(cursor)) &&
      add(entries, form, record, line);
    if (isRead) return true;
    // Roll back the list items of the abandoned record.
    columns.lists.length = listsLengthBefore;
    dropLists(begin);
    return false;
  };
  const reader: QuickReader = {
    line: 0,
    read(bytes, from, end) {
      if (cursor.bytes !== bytes) pointAt(cursor, bytes);
      cursor.at = from;
      for (;;) {
        const begin = cursor.at;
        if (form.isByLine !== true) reader.line += skipLines(cursor, end);
        if (cursor.at >= end) return cursor.at;
        const recordStart = cursor.at;
        if (!readOne(reader.line)) return form.isByLine === true ? begin : recordStart;
        if (form.isByLine === true) reader.line++;
      }
    },
  };
  return reader;
}

/** Skips what may stand between operations, and returns how many lines end there. */
function skipLines(cursor: ByteCursor, end: number): number {
  const { bytes } = cursor;
  let lines = 0;
  for (; cursor.at < end && isSpace(bytes[cursor.at]!); cursor.at++)
    if (bytes[cursor.at] === codes.newline) lines++;
  return lines;
}

/** Moves past the line break. False if anything else follows in the line. */
function endsLine(cursor: ByteCursor): boolean {
  if (cursor.bytes[cursor.at] === codes.carriageReturn) cursor.at++;
  return cursor.bytes[cursor.at++] === codes.newline;
}

/**
 * Adds a client's entry. Returns false if it may have a problem, which the complete reader notes.
 */
function add(
  entries: HistoryInProgress,
  form: QuickForm,
  record: QuickRecord,
  line: number,
): boolean {
  const { columns, admission } = entries;
  // `has` is a bit set of the fields that the record has; `bits` has the bit of each field.
  const { has, type, process, f, index } = record;
  const { isOwn = false } = form;
  const needed = bits.type | bits.process | bits.f | (isOwn ? bits.index | bits.timeNs : 0);
  if ((has & needed) !== needed) return false;
  // dsp's own indexes must be consecutive; those of other tools only have to grow.
  const isNumbered = (has & bits.index) !== 0;
  if (isNumbered && !(isOwn ? index === entries.lastIndex + 1 : index > entries.lastIndex))
    return false;
  const key = (has & bits.key) === 0 ? absent : record.key;
  if (key === absent && form.needsKey === true) return false;
  let { value } = record;
  if ((has & bits.value) === 0) {
    if (!isOwn && needsValue(entryTypes[type]!, columns.functions[f]!)) return false;
    value = internedNumberOf<unknown>(columns.numberings.values, isOwn ? undefined : null);
  }
  // A completion must match the open invocation of its process.
  if (admission.admitNumbers(process, type, f, key) === leftOut) return false;
  const row = newRow(columns);
  columns.process[row] = process;
  columns.type[row] = type;
  columns.f[row] = f;
  columns.key[row] = key;
  columns.node[row] = isOwn && (has & bits.node) !== 0 ? record.node : absent;
  columns.value[row] = value;
  if ((has & bits.error) !== 0) columns.errors.set(row, record.error);
  // One client's entry without a time makes `settleTimes` drop all times, so none need be stored.
  if (!isOwn && (has & bits.time) === 0) columns.timeNs = undefined;
  if (columns.timeNs !== undefined) columns.timeNs[row] = isOwn ? record.timeNs : record.time;
  if (isNumbered) entries.lastIndex = index;
  entries.lines.add(row, line);
  admission.added(row);
  return true;
}
