/**
 * Parses a history of transactions into the typed arrays that `transactions.ts` describes.
 *
 * A mop (micro-operation) is one read or write, `[f, key, value]`. An item is the number of one
 * value of one key. Values from the history are numbers too: `plainAt` and `itemOfList` look them
 * up (`src/core/history/lists.ts`). `meter` counts work and bytes of memory, and throws when the
 * check's budget is spent.
 */
import { type HistoryEntries, indexAt, typeNumbers } from '../../src/core/history/entry-columns.ts';
import type { EntryColumns, History } from '../../src/core/history/entry.ts';
import {
  isList,
  itemOfList,
  noValue,
  plainAt,
  sizeOfList,
  valueOf,
} from '../../src/core/history/lists.ts';
import { columnsOf } from '../../src/core/history/paired-entries.ts';
import { describeAtom } from '../linearizability/models/values.ts';
import {
  completedMops,
  isRepeated,
  mopListAt,
  pairTransactions,
  type PairedTransactions,
  mopPart,
  refuseMismatch,
  refuseMalformed,
  entryError,
} from './entries.ts';
import { addList, addValue, type ReadItems, emptyReadItems } from './read-items.ts';
import { atomOf, itemOf, type Items, keyNumberOf, emptyItems } from './items.ts';
import type { Meter } from '../meter.ts';
import { mopKinds, type Transactions } from './transactions.ts';

/** The write function of a kind of transactions, and the shape of its reads. */
export interface TransactionKind {
  /** The name of the write function: `append` or `w`. */
  readonly write: string;
  /** Whether a read returns a list or a single value; null is the empty list, or no value. */
  readonly isList: boolean;
}

/** Throws a `data` error for other transactions, and for a value that is written twice. */
export function readTransactions(
  history: HistoryEntries & Partial<Pick<History, 'header'>>,
  kind: TransactionKind,
  meter: Meter,
): Transactions {
  meter.stage('reading transactions');
  const entries = columnsOf(history);
  const paired = pairTransactions(entries, meter);
  const count = paired.invoke.length;
  const first = firstMops(entries, paired.invoke);
  const size = first[count]!;
  // `first` takes 4 bytes for each transaction, and the four columns below 13 for each mop.
  meter.take(4 * count + 13 * size);
  const mops = {
    mopKind: new Uint8Array(size),
    mopKey: new Int32Array(size),
    mopAt: new Int32Array(size),
    mopLength: new Int32Array(size),
  };
  const table = emptyItems(entries, size, meter);
  const found = emptyReadItems(table);
  readAllMops({ kind, entries, paired, mops, table, found }, first, meter);
  return {
    count,
    outcome: paired.outcome,
    process: paired.process,
    processNames: paired.processNames,
    invoke: paired.invoke,
    complete: paired.complete,
    hasRealTime: history.header?.order === undefined || history.header.explanation !== undefined,
    index: entries.index,
    first,
    found: found.items.subarray(0, found.count),
    keyNames: table.keyNumbers.values,
    itemCount: table.count,
    itemValue: valueReader(table),
    itemKeys: table.keys.subarray(0, table.count),
    writer: table.writer.subarray(0, table.count),
    writerMop: table.writerMop.subarray(0, table.count),
    // With `...mops`, V8 would collect this object's shape between checks and deoptimize its users.
    mopKind: mops.mopKind,
    mopKey: mops.mopKey,
    mopAt: mops.mopAt,
    mopLength: mops.mopLength,
  };
}

/** Captures only two fields, so that the rest of the table can be garbage collected. */
const valueReader =
  ({ entries, values }: Items): Transactions['itemValue'] =>
  (item) =>
    atomOf(entries, values[item]!);

/** The number of each transaction's first mop, with one more element for the total. */
function firstMops(entries: EntryColumns, invoke: Int32Array): Int32Array {
  const first = new Int32Array(invoke.length + 1);
  for (let t = 0; t < invoke.length; t++)
    first[t + 1] = first[t]! + sizeOfList(entries.lists, mopListAt(entries, invoke[t]!));
  return first;
}

interface Reader {
  readonly kind: TransactionKind;
  readonly entries: EntryColumns;
  readonly paired: PairedTransactions;
  readonly mops: Pick<Transactions, 'mopKind' | 'mopKey' | 'mopAt' | 'mopLength'>;
  readonly table: Items;
  readonly found: ReadItems;
}

function readAllMops(reader: Reader, first: Int32Array, meter: Meter): void {
  for (let t = 0; t + 1 < first.length; t++) {
    meter.step(first[t + 1]! - first[t]!);
    readMops(reader, t, first[t]!);
  }
}

/** Stores the micro-operations of a transaction, starting at number `firstMop`. */
function readMops(reader: Reader, t: number, firstMop: number): void {
  const { entries, paired, mops, kind } = reader;
  const { lists, values } = entries;
  const invoked = paired.invoke[t]!;
  const completed = paired.complete[t]!;
  const request = entries.value[invoked]!;
  const results = completedMops(entries, request, invoked, completed);
  const isOk = completed >= 0 && entries.type[completed] === typeNumbers.ok;
  const size = sizeOfList(lists, request);
  for (let i = 0; i < size; i++) {
    let mopValue = itemOfList(lists, request, i);
    refuseMalformed(entries, mopValue, invoked);
    const f = itemOfList(lists, mopValue, 0);
    const name = plainAt(values, f);
    if (results !== noValue) {
      const result = itemOfList(lists, results, i);
      // The completion must repeat the function and the key, and for a write also the value.
      const partsRepeated = name === 'r' ? 2 : 3;
      if (!isRepeated(lists, mopValue, partsRepeated, result))
        refuseMismatch(entries, mopValue, partsRepeated, result, invoked, completed);
      mopValue = result;
    }
    const mop = firstMop + i;
    mops.mopKey[mop] = keyNumberOf(reader.table, itemOfList(lists, mopValue, 1));
    const value = mopPart(entries, mopValue, 2);
    if (name === kind.write) setWrite(reader, t, mop, value);
    else if (name !== 'r') {
      const shown = String(valueOf(values, lists, f));
      const problem = `${shown} is not a known function: expected ${kind.write} or r`;
      throw entryError(entries, invoked, problem);
    }
    // A `silent` read is one whose result never arrived. A null result means "found nothing" only
    // if the transaction completed with `ok`.
    else if (results === noValue || (!isOk && isNothing(entries, value)))
      mops.mopKind[mop] = mopKinds.silent;
    else setRead(reader, mop, value, completed);
  }
}

const isNothing = ({ values }: EntryColumns, value: number): boolean =>
  !isList(value) && (plainAt(values, value) ?? null) === null;

function setWrite(reader: Reader, t: number, mop: number, value: number): void {
  const { entries, paired, mops, table } = reader;
  if (!reader.kind.isList && isNothing(entries, value))
    throw entryError(
      entries,
      paired.invoke[t]!,
      'writes null, which stands for no value in a read',
    );
  const item = itemOf(table, mops.mopKey[mop]!, value);
  if (table.writer[item]! >= 0)
    throw entryError(entries, paired.invoke[t]!, writtenTwice(reader, item));
  table.writer[item] = t;
  table.writerMop[item] = mop;
  mops.mopKind[mop] = mopKinds.write;
  mops.mopAt[mop] = item;
}

function writtenTwice({ entries, paired, table }: Reader, item: number): string {
  const value = describeAtom(atomOf(entries, table.values[item]!));
  const key = describeAtom(table.keyNumbers.values[table.keys[item]!]!);
  const writer = indexAt(entries, paired.invoke[table.writer[item]!]!);
  return `writes ${value} to key ${key}, as entry ${writer} does; values must be unique for a key`;
}

function setRead(reader: Reader, mop: number, result: number, completed: number): void {
  const { entries, mops, found } = reader;
  mops.mopKind[mop] = mopKinds.read;
  if (isNothing(entries, result)) return;
  const key = mops.mopKey[mop]!;
  if (!reader.kind.isList) {
    mops.mopAt[mop] = addValue(found, key, result);
    mops.mopLength[mop] = 1;
    return;
  }
  if (!isList(result)) {
    const keyName = describeAtom(reader.table.keyNumbers.values[key]!);
    const shown = JSON.stringify(entries.values[result]);
    throw entryError(entries, completed, `a read of ${keyName} cannot return ${shown}`);
  }
  mops.mopAt[mop] = addList(found, key, result);
  mops.mopLength[mop] = sizeOfList(entries.lists, result);
}
