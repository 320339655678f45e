/**
 * Numbers the keys and their values: an *item* is one value of one key, `(k, v)`. So looking up a
 * version is an array access. Plain data and functions, because they are called for each
 * micro-operation.
 */
import type { EntryColumns } from '../../src/core/history/entry.ts';
import { valueOf } from '../../src/core/history/lists.ts';
import { larger } from '../../src/core/data/larger.ts';
import { numberOf, numbering, type Numbering } from '../../src/core/data/numbering.ts';
import { atom, type Atom } from '../linearizability/models/values.ts';
import type { Meter } from '../meter.ts';
import { addMap, getOrSet, type IntegerMaps, integerMaps } from './integer-maps.ts';

/** Names and values are identified by their numbers in a history (lists.ts). */
export interface Items {
  readonly entries: EntryColumns;
  readonly meter: Meter;
  readonly keyNumbers: Numbering<Atom>;
  /** By plain value: the key of that name plus one, or 0. */
  readonly keyNamed: Int32Array;
  /** By key, the items of its values: of 32-bit integers, and of all others. */
  readonly ofIntegers: IntegerMaps;
  readonly ofOthers: Map<number, Map<Atom, number>>;
  count: number;
  /** By item: its value, its key, and the transaction and mop that wrote it, or -1. */
  values: Int32Array;
  keys: Int32Array;
  writer: Int32Array;
  writerMop: Int32Array;
}

/** Empty, with room for the expected number of items. */
export const noItems = (entries: EntryColumns, room: number, meter: Meter): Items => ({
  entries,
  meter,
  keyNumbers: numbering<Atom>(),
  keyNamed: new Int32Array(entries.values.length),
  ofIntegers: integerMaps(room),
  ofOthers: new Map(),
  count: 0,
  values: new Int32Array(room),
  keys: new Int32Array(room),
  writer: new Int32Array(room),
  writerMop: new Int32Array(room),
});

export const atomOf = ({ values, lists }: EntryColumns, value: number): Atom =>
  atom(valueOf(values, lists, value));

/** The number of the key; assigned on first use. */
export function keyOf(items: Items, name: number): number {
  const known = name < 0 ? 0 : items.keyNamed[name]!;
  return known === 0 ? lookUpKey(items, name) : known - 1;
}

function lookUpKey(items: Items, name: number): number {
  const key = numberOf(items.keyNumbers, atomOf(items.entries, name));
  if (key === items.ofIntegers.count) {
    items.meter.take(bytesPerKey);
    addMap(items.ofIntegers);
  }
  if (name >= 0) items.keyNamed[name] = key + 1;
  return key;
}

/** The number of the item; assigned on first use. */
export function itemOf(items: Items, key: number, value: number): number {
  const plain = value < 0 ? undefined : items.entries.values[value];
  const item = isInteger(plain)
    ? getOrSet(items.ofIntegers, key, plain, items.count)
    : itemOfAtom(items, key, atomOf(items.entries, value));
  if (item < items.count) return item;
  if (item % itemsAtOnce === 0) makeRoom(items);
  items.values[item] = value;
  items.keys[item] = key;
  items.writer[item] = items.writerMop[item] = -1;
  return items.count++;
}

const isInteger = (value: unknown): value is number =>
  typeof value === 'number' && (value | 0) === value;

/** A known item, or the number of the next one. */
function itemOfAtom({ ofIntegers, ofOthers, count }: Items, key: number, name: Atom): number {
  // 5n is the same value as 5.
  if (isInteger(name)) return getOrSet(ofIntegers, key, name, count);
  let ofKey = ofOthers.get(key);
  if (ofKey === undefined) ofOthers.set(key, (ofKey = new Map<Atom, number>()));
  const known = ofKey.get(name);
  if (known === undefined) ofKey.set(name, count);
  return known ?? count;
}

function makeRoom(items: Items): void {
  items.meter.take(itemsAtOnce * bytesPerItem);
  const room = items.count + itemsAtOnce;
  if (room <= items.keys.length) return;
  for (const column of ['values', 'keys', 'writer', 'writerMop'] as const)
    items[column] = larger(items[column], room);
}

const itemsAtOnce = 64;
/** For its value and number, its key and its writer. */
const bytesPerItem = 80;
/** For its name and number, and the numbers of its values. */
const bytesPerKey = 160;
