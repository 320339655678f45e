/**
 * Independent objects in one history, as `jepsen.independent` writes them: every value is a pair,
 * `[key value]`.
 *
 * `[1 2]` may also be the arguments of a compare-and-set, so a history counts as keyed only if
 * every invocation of a client has a pair as its value, every completion a pair with the same key
 * or nothing, and every read, of which there is at least one, is invoked with `[key nil]`. Reads of
 * a single register are invoked with nil.
 */
import {
  absent,
  clientsIn,
  type GrowingColumns,
  typeNumbers,
} from '../../core/history/entry-columns.ts';
import type { Key } from '../../core/history/entry.ts';
import { isList, itemOfList, plainAt, sizeOfList } from '../../core/history/lists.ts';
import { numberOf } from '../../core/data/numbering.ts';
import { none } from './admission.ts';
import { type Fields, isKey, shown } from './foreign.ts';

/** `auto` applies the rule above; with `yes` a value that is not a pair is a problem. */
export type Independent = 'auto' | 'yes' | 'no';

/**
 * Moves the key out of a client's value, before it becomes an entry; returns the problem if there
 * is one. `invocation` is the place of a completion's invocation, or `none`.
 */
export function splitPair(
  fields: Fields,
  invocation: number,
  { key, keys }: GrowingColumns,
): string | undefined {
  const { value, type } = fields;
  if (isPair(value)) {
    const asked = invocation === none ? value[0] : (keys[key[invocation]!] ?? value[0]);
    if (asked !== value[0]) return `key is ${shown(value[0])}: the invocation has ${shown(asked)}`;
    [fields.key, fields.value] = value;
  } else if (type === 'invoke' || type === 'ok')
    return `value is ${shown(value)}: expected [key value]`;
  return undefined;
}

const isPair = (value: unknown): value is [Key, unknown] =>
  Array.isArray(value) && value.length === 2 && isKey(value[0]);

/** The key in a value that is a pair. */
export function keyInPair(
  { value, values, lists }: GrowingColumns,
  place: number,
): Key | undefined {
  const pair = value[place]!;
  if (!isList(pair) || sizeOfList(lists, pair) !== 2) return undefined;
  const key = plainAt(values, itemOfList(lists, pair, 0));
  return isKey(key) ? key : undefined;
}

/** Moves the keys out of all clients' values, if the history is keyed. */
export function splitIfKeyed(columns: GrowingColumns): void {
  if (!isKeyed(columns)) return;
  const { length, process, key, value, values, lists, numberings } = columns;
  const isOfClient = clientsIn(columns);
  for (let place = 0; place < length; place++) {
    const pair = value[place]!;
    if (isOfClient[process[place]!] === 0 || !isList(pair)) continue;
    key[place] = numberOf(numberings.keys, values[itemOfList(lists, pair, 0)] as Key);
    value[place] = itemOfList(lists, pair, 1);
  }
}

function isKeyed(columns: GrowingColumns): boolean {
  const { length, process, type, f, functions, key, value, values, lists } = columns;
  const isOfClient = clientsIn(columns);
  const isRead = functions.map((name) => readNames.has(name));
  /** By process: the key of its last invocation. */
  const asked: unknown[] = [];
  let reads = 0;
  for (let place = 0; place < length; place++) {
    const who = process[place]!;
    if (isOfClient[who] === 0) continue;
    if (key[place] !== absent || functions[f[place]!] === 'txn') return false;
    const pair = value[place]!;
    const isInvocation = type[place] === typeNumbers.invoke;
    if (!isList(pair)) {
      if (isInvocation || values[pair] !== null) return false;
      continue;
    }
    const itsKey = keyInPair(columns, place);
    if (itsKey === undefined || (!isInvocation && asked[who] !== itsKey)) return false;
    asked[who] = itsKey;
    if (!isInvocation || !isRead[f[place]!]) continue;
    if (plainAt(values, itemOfList(lists, pair, 1)) !== null) return false;
    reads++;
  }
  return reads > 0;
}

const readNames = new Set(['read', 'get', 'r']);
