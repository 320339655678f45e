/**
 * Numbers the keys and their values, so that looking up a version is an array access. An *item* is
 * one value of one key, `(k, v)`. This is plain data and functions rather than a class, because it
 * is called for each micro-operation (mop).
 *
 * An `Atom` is a value in a form that can be the key of a `Map`. `meter` counts work and bytes of
 * memory, and throws when the check's budget is spent.
 */
import type { EntryColumns } from '../../src/core/history/entry.ts';
import { valueOf } from '../../src/core/history/lists.ts';
import { grownCopy } from '../../src/core/data/larger.ts';
import { internedNumberOf, numbering, type Numbering } from '../../src/core/data/numbering.ts';
import { atom, type Atom } from '../linearizability/models/values.ts';
import type { Meter } from '../meter.ts';
import { addMap, getOrSet, type IntegerMaps, integerMaps } from './integer-maps.ts';

/** Key names and values are given by their numbers in the history (`src/core/history/lists.ts`). */
export interface Items {
  readonly entries: EntryColumns;
  readonly meter: Meter;
  readonly keyNumbers: Numbering<Atom>;
  /** A cache from the number of a key's name to the key plus one; 0 if it is not cached. */
  readonly keyNamed: Int32Array;
  /** For each key, maps its values to items: one map for 32-bit integers, one for the others. */
  readonly ofIntegers: IntegerMaps;
  readonly ofOthers: Map<number, Map<Atom, number>>;
  /** The number of items, which is also the number that the next new item gets. */
  count: number;
  /** By item: its value, its key, and the transaction and mop that wrote it, or -1. */
  values: Int32Array;
  keys: Int32Array;
  writer: Int32Array;
  writerMop: Int32Array;
}

/** Creates an empty table with capacity for the expected number of items. */
export const emptyItems = (entries: EntryColumns, capacity: number, meter: Meter): Items => ({
  entries,
  meter,
  keyNumbers: numbering<Atom>(),
  keyNamed: new Int32Array(entries.values.length),
  ofIntegers: integerMaps(capacity),
  ofOthers: new Map(),
  count: 0,
  values: new Int32Array(capacity),
  keys: new Int32Array(capacity),
  writer: new Int32Array(capacity),
  writerMop: new Int32Array(capacity),
});

export const atomOf = ({ values, lists }: EntryColumns, value: number): Atom =>
  atom(valueOf(values, lists, value));

/** The number of the key; assigned on first use. */
export function keyNumberOf(items: Items, name: number): number {
  // A negative number is a list or a missing value, and is not cached.
  const cachedPlusOne = name < 0 ? 0 : items.keyNamed[name]!;
  return cachedPlusOne === 0 ? lookUpKey(items, name) : cachedPlusOne - 1;
}

function lookUpKey(items: Items, name: number): number {
  const key = internedNumberOf(items.keyNumbers, atomOf(items.entries, name));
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
  // The item is new. Memory is charged and reserved for a batch of items at a time.
  if (item % itemsAtOnce === 0) growItems(items);
  items.values[item] = value;
  items.keys[item] = key;
  items.writer[item] = items.writerMop[item] = -1;
  return items.count++;
}

const isInteger = (value: unknown): value is number =>
  typeof value === 'number' && (value | 0) === value;

/** Returns the value's item, which is `count` if the value is new. */
function itemOfAtom({ ofIntegers, ofOthers, count }: Items, key: number, name: Atom): number {
  // 5n is the same value as 5.
  if (isInteger(name)) return getOrSet(ofIntegers, key, name, count);
  let ofKey = ofOthers.get(key);
  if (ofKey === undefined) ofOthers.set(key, (ofKey = new Map<Atom, number>()));
  const known = ofKey.get(name);
  if (known === undefined) ofKey.set(name, count);
  return known ?? count;
}

function growItems(items: Items): void {
  items.meter.take(itemsAtOnce * bytesPerItem);
  const capacity = items.count + itemsAtOnce;
  if (capacity <= items.keys.length) return;
  for (const column of ['values', 'keys', 'writer', 'writerMop'] as const)
    items[column] = grownCopy(items[column], capacity);
}

const itemsAtOnce = 64;
/** The estimated memory for an item's value, number, key and writer. */
const bytesPerItem = 80;
/** The estimated memory for a key's name, number and map of values. */
const bytesPerKey = 160;
