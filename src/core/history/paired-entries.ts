/** Converts a history into columns, and pairs its entries. */
import {
  absent,
  clientsIn,
  addTimeColumn,
  growingColumns,
  type HistoryEntries,
  indexAt,
  numberOfValue,
  pushEntry,
  typeNumbers,
} from './entry-columns.ts';
import type { Entry, EntryColumns } from './entry.ts';
import { type Operation, operationAt } from './operation.ts';
import { EntryError } from './entry-error.ts';

/** The history in columns. Throws a `data` error if indexes do not increase or are too large. */
export const columnsOf = (history: HistoryEntries): EntryColumns =>
  // Destructuring `entries` in the signature would build them all for a history from a file.
  history.columns ?? columnsOfEntries(history.entries);

/** The columns of a list of entries; throws like `columnsOf`. */
export function columnsOfEntries(entries: readonly Entry[]): EntryColumns {
  const columns = growingColumns(Math.max(1, entries.length));
  addTimeColumn(columns);
  const indexes = new Int32Array(entries.length);
  let lastIndex = -1;
  for (const [row, entry] of entries.entries()) {
    const { index } = entry;
    if (!(index > lastIndex && index <= indexMax && Number.isInteger(index)))
      throw new EntryError(index, 'indexes of entries must be whole numbers that grow');
    if (!Object.hasOwn(typeNumbers, entry.type))
      throw new EntryError(index, `type is ${entry.type}, not invoke, ok, fail or info`);
    indexes[row] = lastIndex = index;
    pushEntry(columns, entry, numberOfValue(columns, entry.value), entry.timeNs);
  }
  // Indexes grow, so the last one shows whether there are gaps. Without any, no column is needed.
  const indexesMatchRows = lastIndex === entries.length - 1;
  if (!indexesMatchRows) columns.index = indexes;
  return columns;
}

const indexMax = 2 ** 31 - 1;

/** Client operations as the rows of their entries, in invocation order. */
export interface PairedEntries {
  readonly invoked: Int32Array;
  /** `absent` where the outcome is unknown. */
  readonly completed: Int32Array;
}

/** Throws a `data` error if a client's invocations and completions do not alternate. */
export function pairEntries(columns: EntryColumns): PairedEntries {
  const { length, type, process, processes } = columns;
  // Sized for the worst case: untouched pages take no physical memory.
  const invoked = new Int32Array(length);
  const completed = new Int32Array(length);
  const clientFlags = clientsIn(columns);
  /** By process number: the index in `invoked` of its open operation plus 1, or 0 for none. */
  const open = new Int32Array(processes.length);
  const pairingError = (row: number, problem: string) =>
    new EntryError(indexAt(columns, row), `process ${processes[process[row]!]} ${problem}`);
  let operationCount = 0;
  for (let row = 0; row < length; row++) {
    const processNumber = process[row]!;
    if (clientFlags[processNumber] === 0) continue;
    const operation = open[processNumber]! - 1;
    if (type[row] === typeNumbers.invoke) {
      if (operation >= 0) {
        const earlier = indexAt(columns, invoked[operation]!);
        throw pairingError(row, `invokes while its operation ${earlier} is open`);
      }
      completed[operationCount] = absent;
      invoked[operationCount++] = row;
      open[processNumber] = operationCount;
    } else {
      if (operation < 0) throw pairingError(row, 'completes an operation that it did not invoke');
      completed[operation] = row;
      open[processNumber] = 0;
    }
  }
  return {
    invoked: invoked.subarray(0, operationCount),
    completed: completed.subarray(0, operationCount),
  };
}

/** The operations of clients in columns, in invocation order. */
export function operationsIn(columns: EntryColumns): Operation[] {
  const { invoked, completed } = pairEntries(columns);
  return Array.from(invoked, (row, number) => operationAt(columns, row, completed[number]!));
}
