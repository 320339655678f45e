/**
 * The entries of a history in columns of whole numbers, the form that a file is read into. A
 * million operations are two million entries: as objects they would take several times as much
 * memory, and each garbage collection would walk over all of them.
 *
 * Processes, functions, keys, nodes and values are numbered in the order of their first appearance.
 */
import { larger } from '../data/larger.ts';
import { isSmall, numbering, type Numbering, numberOf } from '../data/numbering.ts';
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

/** The index of the entry at a place. */
export const indexAt = ({ index }: Pick<EntryColumns, 'index'>, place: number): number =>
  index === undefined ? place : index[place]!;

/** In nanoseconds, like the entry's. */
export const timeAt = ({ timeNs }: EntryColumns, place: number): number =>
  timeNs === undefined ? place : timeNs[place]!;

/** The value at a place. A list is built anew at each call. */
export const valueAt = ({ value, values, lists }: EntryColumns, place: number): unknown =>
  valueOf(values, lists, value[place]!);

/** Builds the entry at a place, with only the fields that it needs. */
export function entryAt(columns: EntryColumns, place: number): Entry {
  const index = indexAt(columns, place);
  const process = columns.processes[columns.process[place]!]!;
  const type = entryTypes[columns.type[place]!]!;
  const f = columns.functions[columns.f[place]!]!;
  const value = valueAt(columns, place);
  const timeNs = timeAt(columns, place);
  const key = columns.key[place]!;
  const node = columns.node[place]!;
  const error = columns.errors.get(place);
  const entry: Writable<Entry> =
    key === absent
      ? { index, timeNs, process, type, f, value }
      : { index, timeNs, process, type, f, key: columns.keys[key]!, value };
  if (error !== undefined) entry.error = error;
  if (node !== absent) entry.node = columns.nodes[node]!;
  const requests = columns.requests.size === 0 ? undefined : columns.requests.get(place);
  if (requests !== undefined) entry.requests = requests;
  return entry;
}

/** Approximate memory use, without V8's overhead. */
export const bytesOfColumns = ({ length, lists, timeNs }: EntryColumns): number =>
  length * (timeNs === undefined ? bytesPerEntry : bytesPerEntry + 8) + 4 * lists.length;

/** Five 4-byte columns and a 1-byte type. */
const bytesPerEntry = 21;

/** The part of a history that is judged. */
export type HistoryEntries = Pick<History, 'entries' | 'columns'>;

/** The entries between two places. Entries in columns are built lazily. */
export function* eachEntry(
  history: HistoryEntries,
  from = 0,
  to = entryCount(history),
): Generator<Entry, void> {
  const { columns } = history;
  for (let place = from; place < to; place++)
    yield columns === undefined ? history.entries[place]! : entryAt(columns, place);
}

/** The few entries that are not a client's: nemeses' actions and marks of phases. */
export function marksIn(history: HistoryEntries): Entry[] {
  const { columns } = history;
  if (columns === undefined) return history.entries.filter(({ process }) => !isClient(process));
  const isOfClient = clientsIn(columns);
  const marks: Entry[] = [];
  for (let place = 0; place < columns.length; place++)
    if (isOfClient[columns.process[place]!] === 0) marks.push(entryAt(columns, place));
  return marks;
}

/** The number of entries, without building any. */
export const entryCount = (history: HistoryEntries): number =>
  history.columns?.length ?? history.entries.length;

/** Indexed by a process's number: 1 for a client. */
export const clientsIn = ({ processes }: EntryColumns): Uint8Array =>
  Uint8Array.from(processes, (each) => (isClient(each) ? 1 : 0));

export function operationCount(columns: EntryColumns): number {
  const { length, type, process } = columns;
  const isOfClient = clientsIn(columns);
  let count = 0;
  for (let place = 0; place < length; place++)
    if (type[place] === typeNumbers.invoke) count += isOfClient[process[place]!]!;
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

interface Numberings {
  readonly processes: Numbering<ProcessId>;
  readonly functions: Numbering<string>;
  readonly keys: Numbering<Key>;
  readonly nodes: Numbering<NodeId>;
  readonly values: Numbering<unknown>;
}

/**
 * Empty columns with room for the given numbers of entries and of list items. `HistoryTooLarge` is
 * thrown when the lists take more than about the given number of bytes.
 */
export function growingColumns(
  room = 1024,
  listRoom = room,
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
    process: new Int32Array(room),
    type: new Uint8Array(room),
    f: new Int32Array(room),
    key: new Int32Array(room),
    node: new Int32Array(room),
    value: new Int32Array(room),
    lists: noLists(Math.min(listRoom, listBytesMax / 4), listBytesMax / 4),
    errors: new Map(),
    requests: new Map(),
    timeNs: undefined,
    index: undefined,
  };
}

/** An entry without its value and index: the index is its place. */
export interface Said extends Pick<Entry, 'process' | 'type' | 'f'> {
  readonly key?: Key | undefined;
  readonly error?: string | undefined;
  readonly node?: NodeId | undefined;
  readonly requests?: readonly string[] | undefined;
}

/**
 * Appends an entry and returns its place. `value` is a value's number. The time is the place,
 * unless all entries are given a time.
 */
export function pushEntry(
  columns: GrowingColumns,
  said: Said,
  value: number,
  timeNs?: number,
): number {
  const { numberings } = columns;
  const place = newRow(columns);
  columns.process[place] = numberOf(numberings.processes, said.process);
  columns.type[place] = typeNumbers[said.type];
  columns.f[place] = numberOf(numberings.functions, said.f);
  columns.key[place] = said.key === undefined ? absent : numberOf(numberings.keys, said.key);
  columns.node[place] = said.node === undefined ? absent : numberOf(numberings.nodes, said.node);
  columns.value[place] = value;
  if (said.error !== undefined) columns.errors.set(place, said.error);
  if (said.requests !== undefined) columns.requests.set(place, said.requests);
  if (columns.timeNs !== undefined) columns.timeNs[place] = timeNs!;
  return place;
}

/** Makes room for another entry and returns its place; the caller fills all columns. */
export function newRow(columns: GrowingColumns): number {
  const place = columns.length++;
  if (place === columns.type.length) grow(columns);
  return place;
}

/**
 * The number of a value. Objects and numbers that are not small always get a new one, because they
 * rarely repeat.
 */
export function numberOfValue(columns: GrowingColumns, value: unknown, depth = 0): number {
  if (!Array.isArray(value) || depth === depthMax)
    return numberOfPlain(columns.numberings.values, value);
  const begin = beginList();
  for (const item of value) addItem(numberOfValue(columns, item, depth + 1));
  return endList(columns.lists, begin);
}

/** The number of a value that is not a list. */
export function numberOfPlain(numbering: Numbering<unknown>, value: unknown): number {
  const isRepeated =
    typeof value === 'number' ? isCounted(value) : typeof value !== 'object' || value === null;
  return isRepeated ? numberOf(numbering, value) : numbering.values.push(value) - 1;
}

/** Lists nested deeper are stored whole, among the values. */
const depthMax = 16;

/** -0 is excluded because it would be stored as 0. */
const isCounted = (value: number): boolean => isSmall(value) && !Object.is(value, -0);

/** Makes room for explicit times. The columns must be empty. */
export function giveTimes(columns: GrowingColumns): void {
  columns.timeNs = new Float64Array(columns.type.length);
}

function grow(columns: GrowingColumns): void {
  for (const name of ['process', 'f', 'key', 'node', 'value'] as const)
    columns[name] = larger(columns[name]);
  const { type, timeNs } = columns;
  columns.type = new Uint8Array(2 * type.length);
  columns.type.set(type);
  if (timeNs === undefined) return;
  columns.timeNs = new Float64Array(2 * timeNs.length);
  columns.timeNs.set(timeNs);
}

/** A history backed by columns. A copy with other entries has no columns. */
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
