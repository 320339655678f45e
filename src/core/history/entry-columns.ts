/**
 * Stores the entries of a history in columns of integers. History files are read into this form. A
 * million operations are two million entries: as objects they would take several times as much
 * memory, and each garbage collection would walk over all of them.
 *
 * Processes, functions, keys, nodes and values are numbered in the order of their first appearance.
 */
import { grownCopy } from '../data/larger.ts';
import { isSmall, numbering, type Numbering, internedNumberOf } from '../data/numbering.ts';
import type { NodeId } from '../model/ids.ts';
import type { Writable } from '../data/writable.ts';
import {
  type Entry,
  type EntryType,
  type History,
  type HistoryHeader,
  isClient,
  type Key,
  type ProcessId,
  type EntryColumns,
} from './entry.ts';
import { addItem, beginList, endList, type Lists, noLists, valueOf } from './lists.ts';

/** A type's number is its position here. */
export const entryTypes = ['invoke', 'ok', 'fail', 'info'] as const satisfies readonly EntryType[];
export const typeNumbers = { invoke: 0, ok: 1, fail: 2, info: 3 } as const;
/** Marks a missing key or node. */
export const absent = -1;

/** The history index of the entry in a row. */
export const indexAt = ({ index }: Pick<EntryColumns, 'index'>, row: number): number =>
  index === undefined ? row : index[row]!;

/** The time of the entry in a row, in nanoseconds. Without a time column it is the row itself. */
export const timeAt = ({ timeNs }: EntryColumns, row: number): number =>
  timeNs === undefined ? row : timeNs[row]!;

/** The value in a row. A list is rebuilt on each call. */
export const valueAt = ({ value, values, lists }: EntryColumns, row: number): unknown =>
  valueOf(values, lists, value[row]!);

/** Builds the entry in a row, with only the fields that it needs. */
export function entryAt(columns: EntryColumns, row: number): Entry {
  const index = indexAt(columns, row);
  const process = columns.processes[columns.process[row]!]!;
  const type = entryTypes[columns.type[row]!]!;
  const f = columns.functions[columns.f[row]!]!;
  const value = valueAt(columns, row);
  const timeNs = timeAt(columns, row);
  const key = columns.key[row]!;
  const node = columns.node[row]!;
  const error = columns.errors.get(row);
  const entry: Writable<Entry> =
    key === absent
      ? { index, timeNs, process, type, f, value }
      : { index, timeNs, process, type, f, key: columns.keys[key]!, value };
  if (error !== undefined) entry.error = error;
  if (node !== absent) entry.node = columns.nodes[node]!;
  const requests = columns.requests.size === 0 ? undefined : columns.requests.get(row);
  if (requests !== undefined) entry.requests = requests;
  return entry;
}

/** Approximate memory use, without V8's overhead. A time takes 8 bytes, and a list item 4. */
export const bytesOfColumns = ({ length, lists, timeNs }: EntryColumns): number =>
  length * (timeNs === undefined ? bytesPerEntry : bytesPerEntry + 8) + 4 * lists.length;

/** Five 4-byte columns and a 1-byte type. */
const bytesPerEntry = 21;

/** The part of a history that is judged. */
export type HistoryEntries = Pick<History, 'entries' | 'columns'>;

/** The entries between two rows. Entries in columns are built lazily. */
export function* eachEntry(
  history: HistoryEntries,
  from = 0,
  to = entryCount(history),
): Generator<Entry, void> {
  const { columns } = history;
  for (let row = from; row < to; row++)
    yield columns === undefined ? history.entries[row]! : entryAt(columns, row);
}

/** The few entries that are not a client's: nemeses' actions and phase marks. */
export function marksIn(history: HistoryEntries): Entry[] {
  const { columns } = history;
  if (columns === undefined) return history.entries.filter(({ process }) => !isClient(process));
  const clientFlags = clientsIn(columns);
  const marks: Entry[] = [];
  for (let row = 0; row < columns.length; row++)
    if (clientFlags[columns.process[row]!] === 0) marks.push(entryAt(columns, row));
  return marks;
}

/** The number of entries, without building any. */
export const entryCount = (history: HistoryEntries): number =>
  history.columns?.length ?? history.entries.length;

/** Indexed by a process's number: 1 for a client. */
export const clientsIn = ({ processes }: EntryColumns): Uint8Array =>
  new Uint8Array(processes.map((each) => (isClient(each) ? 1 : 0)));

export function operationCount(columns: EntryColumns): number {
  const { length, type, process } = columns;
  const clientFlags = clientsIn(columns);
  let count = 0;
  for (let row = 0; row < length; row++)
    if (type[row] === typeNumbers.invoke) count += clientFlags[process[row]!]!;
  return count;
}

/** Columns that entries can be appended to. Plain data and functions, for speed. */
export interface GrowingColumns extends Writable<EntryColumns> {
  readonly errors: Map<number, string>;
  readonly requests: Map<number, readonly string[]>;
  readonly values: unknown[];
  readonly lists: Lists;
  readonly numberings: Numberings;
}

/** For each interned field, the table that assigns numbers to its values. */
interface Numberings {
  readonly processes: Numbering<ProcessId>;
  readonly functions: Numbering<string>;
  readonly keys: Numbering<Key>;
  readonly nodes: Numbering<NodeId>;
  readonly values: Numbering<unknown>;
}

/**
 * Empty columns with the given capacities for entries and list items. `HistoryTooLarge` is thrown
 * when the lists exceed about `listBytesMax`.
 */
export function growingColumns(
  capacity = 1024,
  listCapacity = capacity,
  listBytesMax = Number.POSITIVE_INFINITY,
): GrowingColumns {
  const numberings = {
    processes: numbering<ProcessId>(),
    functions: numbering<string>(),
    keys: numbering<Key>(),
    nodes: numbering<NodeId>(),
    values: numbering<unknown>(),
  };
  return {
    length: 0,
    numberings,
    processes: numberings.processes.values,
    functions: numberings.functions.values,
    keys: numberings.keys.values,
    nodes: numberings.nodes.values,
    values: numberings.values.values,
    process: new Int32Array(capacity),
    type: new Uint8Array(capacity),
    f: new Int32Array(capacity),
    key: new Int32Array(capacity),
    node: new Int32Array(capacity),
    value: new Int32Array(capacity),
    // The limit is converted from bytes to list items of 4 bytes each.
    lists: noLists(Math.min(listCapacity, listBytesMax / 4), listBytesMax / 4),
    errors: new Map(),
    requests: new Map(),
    timeNs: undefined,
    index: undefined,
  };
}

/** An entry without its value and index: the index is its row. */
export interface EntryFields extends Pick<Entry, 'process' | 'type' | 'f'> {
  readonly key?: Key | undefined;
  readonly error?: string | undefined;
  readonly node?: NodeId | undefined;
  readonly requests?: readonly string[] | undefined;
}

/**
 * Appends an entry and returns its row. `value` is a value's number. The time defaults to the row,
 * unless there is a time column.
 */
export function pushEntry(
  columns: GrowingColumns,
  fields: EntryFields,
  value: number,
  timeNs?: number,
): number {
  const { numberings } = columns;
  const row = newRow(columns);
  columns.process[row] = internedNumberOf(numberings.processes, fields.process);
  columns.type[row] = typeNumbers[fields.type];
  columns.f[row] = internedNumberOf(numberings.functions, fields.f);
  columns.key[row] =
    fields.key === undefined ? absent : internedNumberOf(numberings.keys, fields.key);
  columns.node[row] =
    fields.node === undefined ? absent : internedNumberOf(numberings.nodes, fields.node);
  columns.value[row] = value;
  if (fields.error !== undefined) columns.errors.set(row, fields.error);
  if (fields.requests !== undefined) columns.requests.set(row, fields.requests);
  if (columns.timeNs !== undefined) columns.timeNs[row] = timeNs!;
  return row;
}

/** Allocates a row and returns it; the caller fills all columns. */
export function newRow(columns: GrowingColumns): number {
  const row = columns.length++;
  if (row === columns.type.length) grow(columns);
  return row;
}

/**
 * Encodes a value as one integer for the `value` column. A list is stored in `columns.lists` item
 * by item, and any other value in `columns.values`.
 */
export function numberOfValue(columns: GrowingColumns, value: unknown, depth = 0): number {
  if (!Array.isArray(value) || depth === depthMax)
    return numberOfPlain(columns.numberings.values, value);
  const begin = beginList();
  for (const item of value) addItem(numberOfValue(columns, item, depth + 1));
  return endList(columns.lists, begin);
}

/**
 * The index in `values` of a value that is not a list. Equal values share an index, except for
 * objects and numbers that are not small integers, which rarely repeat.
 */
export function numberOfPlain(numbering: Numbering<unknown>, value: unknown): number {
  const isInterned =
    typeof value === 'number'
      ? isInternedNumber(value)
      : typeof value !== 'object' || value === null;
  return isInterned ? internedNumberOf(numbering, value) : numbering.values.push(value) - 1;
}

/** Lists nested deeper are stored whole, among the values. */
const depthMax = 16;

/** Whether a number is interned. -0 is not, because it would be stored as 0. */
const isInternedNumber = (value: number): boolean => isSmall(value) && !Object.is(value, -0);

/** Adds a column for explicit times. The columns must be empty. */
export function addTimeColumn(columns: GrowingColumns): void {
  columns.timeNs = new Float64Array(columns.type.length);
}

function grow(columns: GrowingColumns): void {
  for (const name of ['process', 'f', 'key', 'node', 'value'] as const)
    columns[name] = grownCopy(columns[name]);
  const { type, timeNs } = columns;
  columns.type = new Uint8Array(2 * type.length);
  columns.type.set(type);
  if (timeNs === undefined) return;
  columns.timeNs = new Float64Array(2 * timeNs.length);
  columns.timeNs.set(timeNs);
}

/**
 * A history backed by columns, which builds `entries` on first access. `columns` is not enumerable,
 * so a copy such as `{ ...history, entries }` does not keep columns that no longer match.
 */
export function historyInColumns(
  header: HistoryHeader,
  columns: EntryColumns,
  torn: boolean,
): History & { readonly columns: EntryColumns } {
  let entries: readonly Entry[] | undefined;
  const history: History = {
    header,
    get entries() {
      return (entries ??= [...eachEntry({ entries: [], columns })]);
    },
    torn,
  };
  return Object.defineProperty(history, 'columns', { value: columns }) as ReturnType<
    typeof historyInColumns
  >;
}
