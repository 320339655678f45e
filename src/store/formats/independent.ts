/**
 * Splits the keys off a history of independent objects, as `jepsen.independent` writes it: every
 * value is a pair, `[key value]`.
 *
 * `[1 2]` may also be the arguments of a compare-and-set, so a history counts as keyed only if
 * every invocation of a client has a pair as its value, every completion a pair with the same key
 * or nothing, and every read, of which there is at least one, is invoked with `[key nil]`. Reads of
 * a single register are invoked with nil.
 *
 * The history is stored in columns of numbers, with one row for each entry. `value[row]` refers
 * either to a list in `lists`, whose items are such numbers again, or to a plain value in `values`.
 */
import {
  absent,
  clientsIn,
  type GrowingColumns,
  typeNumbers,
} from '../../core/history/entry-columns.ts';
import type { Key } from '../../core/history/entry.ts';
import { isList, itemOfList, plainAt, sizeOfList } from '../../core/history/lists.ts';
import { internedNumberOf } from '../../core/data/numbering.ts';
import { noInvocation } from './admission.ts';
import { type OperationFields, isKey, shortJson } from './foreign.ts';

/** `auto` applies the rule above; with `yes` a value that is not a pair is a problem. */
export type Independent = 'auto' | 'yes' | 'no';

/**
 * Moves the key out of a client's value, before it becomes an entry; returns the problem if there
 * is one. `invocation` is the row of a completion's invocation, or `none`.
 */
export function splitPair(
  fields: OperationFields,
  invocation: number,
  { key, keys }: GrowingColumns,
): string | undefined {
  const { value, type } = fields;
  if (isPair(value)) {
    const invokedKey =
      invocation === noInvocation ? value[0] : (keys[key[invocation]!] ?? value[0]);
    if (invokedKey !== value[0])
      return `key is ${shortJson(value[0])}: the invocation has ${shortJson(invokedKey)}`;
    [fields.key, fields.value] = value;
  } else if (type === 'invoke' || type === 'ok')
    return `value is ${shortJson(value)}: expected [key value]`;
  return undefined;
}

const isPair = (value: unknown): value is [Key, unknown] =>
  Array.isArray(value) && value.length === 2 && isKey(value[0]);

/** The key in a value that is a pair. */
export function keyInPair({ value, values, lists }: GrowingColumns, row: number): Key | undefined {
  const pair = value[row]!;
  if (!isList(pair) || sizeOfList(lists, pair) !== 2) return undefined;
  const key = plainAt(values, itemOfList(lists, pair, 0));
  return isKey(key) ? key : undefined;
}

/** Moves the keys out of all clients' values, if the history is keyed. */
export function splitIfKeyed(columns: GrowingColumns): void {
  if (!isKeyed(columns)) return;
  const { length, process, key, value, values, lists, numberings } = columns;
  const isOfClient = clientsIn(columns);
  for (let row = 0; row < length; row++) {
    const pair = value[row]!;
    if (isOfClient[process[row]!] === 0 || !isList(pair)) continue;
    key[row] = internedNumberOf(numberings.keys, values[itemOfList(lists, pair, 0)] as Key);
    value[row] = itemOfList(lists, pair, 1);
  }
}

/** Whether the history meets the rule at the top of this file. */
function isKeyed(columns: GrowingColumns): boolean {
  const { length, process, type, f, functions, key, value, values, lists } = columns;
  const isOfClient = clientsIn(columns);
  const isRead = functions.map((name) => readNames.has(name));
  /** By process: the key of its last invocation. */
  const invokedKeys: unknown[] = [];
  let reads = 0;
  for (let row = 0; row < length; row++) {
    const client = process[row]!;
    if (isOfClient[client] === 0) continue;
    if (key[row] !== absent || functions[f[row]!] === 'txn') return false;
    const pair = value[row]!;
    const isInvocation = type[row] === typeNumbers.invoke;
    if (!isList(pair)) {
      // Only a completion may lack the pair, and then its value must be nil.
      if (isInvocation || values[pair] !== null) return false;
      continue;
    }
    const pairKey = keyInPair(columns, row);
    if (pairKey === undefined || (!isInvocation && invokedKeys[client] !== pairKey)) return false;
    invokedKeys[client] = pairKey;
    if (!isInvocation || !isRead[f[row]!]) continue;
    if (plainAt(values, itemOfList(lists, pair, 1)) !== null) return false;
    reads++;
  }
  return reads > 0;
}

const readNames = new Set(['read', 'get', 'r']);
