/**
 * Pairs the invocations and completions of transactions, and validates their micro-operations.
 * Malformed entries are refused, because a verdict on them would be meaningless.
 *
 * A micro-operation is a list, as Jepsen and Elle write it: `["append", 5, 1]`, `["r", 5, [1]]`.
 * Here a value is represented by its number in the history's columns (`src/core/history/lists.ts`).
 *
 * A micro-operation (mop) is one read or write. `request` is the number of an invoked value, and
 * `result` that of the completed one. `invoked` and `completed` are positions of entries. A `data`
 * error reports a malformed history to the user. `meter` counts work and bytes of memory, and
 * throws when the check's budget is spent.
 */
import { type DspError } from '../../src/core/errors.ts';
import {
  clientsIn,
  entryTypes,
  indexAt,
  typeNumbers,
} from '../../src/core/history/entry-columns.ts';
import type { ProcessId, EntryColumns } from '../../src/core/history/entry.ts';
import {
  isList,
  itemOfList,
  type Lists,
  noValue,
  sizeOfList,
  valueOf,
} from '../../src/core/history/lists.ts';
import { pairEntries } from '../../src/core/history/paired-entries.ts';
import { numberOfSmall, numbering } from '../../src/core/data/numbering.ts';
import { atom } from '../linearizability/models/values.ts';
import type { Meter } from '../meter.ts';
import { EntryError } from '../../src/core/history/entry-error.ts';
import { outcomeCodes } from './transactions.ts';

/** Transactions in the order of their invocations, by the positions of their entries. */
export interface PairedTransactions {
  readonly invoke: Int32Array;
  /** -1 without a completion. */
  readonly complete: Int32Array;
  readonly outcome: Uint8Array;
  /** Each transaction's client, as an index into `processNames`. */
  readonly process: Int32Array;
  readonly processNames: readonly ProcessId[];
}

/** The clients' transactions. Throws a `data` error for other operations. */
export function pairTransactions(entries: EntryColumns, meter: Meter): PairedTransactions {
  const { type, process: processOf, processes } = entries;
  rejectNonTransactions(entries);
  const { invoked, completed } = pairEntries(entries);
  meter.take(invoked.length * 5);
  meter.step(2 * invoked.length);
  const clients = numbering<number>();
  const outcome = new Uint8Array(invoked.length);
  const process = new Int32Array(invoked.length);
  for (let t = 0; t < invoked.length; t++) {
    outcome[t] = completed[t]! < 0 ? outcomeCodes.info : outcomeOf[type[completed[t]!]!]!;
    process[t] = numberOfSmall(clients, processOf[invoked[t]!]!);
  }
  return {
    invoke: invoked,
    complete: completed,
    outcome,
    process,
    processNames: clients.values.map((number) => processes[number]!),
  };
}

/** Maps the number of a completion's type to an outcome. */
const outcomeOf = entryTypes.map((type) => outcomeCodes[type === 'invoke' ? 'info' : type]);

/**
 * Throws a `data` error if a client invokes anything but a transaction. An operation counts as one
 * if its function is `txn`, or if it is invoked with a list of lists.
 */
function rejectNonTransactions(entries: EntryColumns): void {
  const { length, process, f, functions, type, value, lists } = entries;
  if (functions.every((name) => name === 'txn')) return;
  const isNotListOfLists = (request: number): boolean =>
    !isList(request) || (sizeOfList(lists, request) > 0 && !isList(itemOfList(lists, request, 0)));
  const isOfClient = clientsIn(entries);
  for (let position = 0; position < length; position++)
    if (
      functions[f[position]!] !== 'txn' &&
      isOfClient[process[position]!] === 1 &&
      type[position] === typeNumbers.invoke &&
      isNotListOfLists(value[position]!)
    )
      throw entryError(entries, position, `f is ${functions[f[position]!]}, not txn`);
}

export const entryError = (entries: EntryColumns, position: number, problem: string): DspError =>
  new EntryError(indexAt(entries, position), problem);

/** The list of micro-operations in an entry. Throws a `data` error for anything else. */
export function mopListAt(entries: EntryColumns, position: number): number {
  const list = entries.value[position]!;
  if (!isList(list))
    throw entryError(entries, position, 'its value is not a list of micro-operations');
  return list;
}

/**
 * The completion's list of micro-operations; `noValue` for a transaction that failed, and for one
 * with an unknown outcome and no list. Throws a `data` error if it belongs to another transaction.
 */
export function completedMops(
  entries: EntryColumns,
  request: number,
  invoked: number,
  completed: number,
): number {
  const { type, value, lists } = entries;
  if (completed < 0 || type[completed] === typeNumbers.fail) return noValue;
  if (type[completed] === typeNumbers.info && !isList(value[completed]!)) return noValue;
  const results = mopListAt(entries, completed);
  if (sizeOfList(lists, results) !== sizeOfList(lists, request))
    throw mismatchError(entries, completed, invoked);
  return results;
}

const mismatchError = (entries: EntryColumns, completed: number, invoked: number): DspError =>
  entryError(
    entries,
    completed,
    `completes a different transaction than entry ${indexAt(entries, invoked)} invokes`,
  );

/** Throws a `data` error unless the micro-operation is a list of two or three parts. */
export function refuseMalformed(entries: EntryColumns, mop: number, position: number): void {
  const { lists, values } = entries;
  const size = isList(mop) ? sizeOfList(lists, mop) : 0;
  if (size === 2 || size === 3) return;
  const shown = JSON.stringify(valueOf(values, lists, mop));
  throw entryError(
    entries,
    position,
    `${shown} is not a micro-operation: expected [f, key, value]`,
  );
}

/** The part of a micro-operation at this position; `noValue` if it is shorter. */
export const mopPart = ({ lists }: EntryColumns, mop: number, index: number): number =>
  index < sizeOfList(lists, mop) ? itemOfList(lists, mop, index) : noValue;

/** The fast path of `refuseMismatch`: whether the first `parts` of both have the same numbers. */
export function isRepeated(
  { items }: Lists,
  request: number,
  parts: number,
  result: number,
): boolean {
  // The complement of a list's number is its offset in `items`: first its length, then its parts.
  const requestOffset = ~request;
  const resultOffset = ~result;
  return (
    isList(result) &&
    items[requestOffset] === 3 &&
    items[resultOffset] === 3 &&
    items[requestOffset + 1] === items[resultOffset + 1] &&
    items[requestOffset + 2] === items[resultOffset + 2] &&
    (parts === 2 || items[requestOffset + 3] === items[resultOffset + 3])
  );
}

/**
 * Throws a `data` error unless the first `repeated` parts of a completed micro-operation equal
 * those of the invoked one.
 */
export function refuseMismatch(
  entries: EntryColumns,
  request: number,
  repeated: number,
  result: number,
  invoked: number,
  completed: number,
): void {
  refuseMalformed(entries, result, completed);
  for (let i = 0; i < repeated; i++)
    if (!isSame(entries, mopPart(entries, result, i), mopPart(entries, request, i)))
      throw mismatchError(entries, completed, invoked);
}

/** Compares two values by content, because equal values can have different numbers. */
const isSame = ({ values, lists }: EntryColumns, a: number, b: number): boolean =>
  a === b || atom(valueOf(values, lists, a)) === atom(valueOf(values, lists, b));
