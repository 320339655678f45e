/**
 * Stores the results of all reads in one array of items, one after the other. An item is the number
 * of one value of one key, which `table` assigns (`items.ts`).
 *
 * Most reads of a list repeat the longest earlier read of its key, a prefix of it, or extend it.
 * A prefix shares that read's position, and only new elements are looked up.
 */
import { itemOfList, type Lists, sizeOfList } from '../../src/core/history/lists.ts';
import { grownCopy } from '../../src/core/data/larger.ts';
import { itemOf, type Items } from './items.ts';

export interface ReadItems {
  readonly table: Items;
  items: Int32Array;
  /** The used length of `items`. A position is an index into that array. */
  count: number;
  /** By key: the history's number for the longest list read so far, or 0 if there is none. */
  longest: Int32Array;
  /** By key: the position of that list's first item. */
  positions: Int32Array;
}

export const emptyReadItems = (table: Items): ReadItems => ({
  table,
  items: new Int32Array(1024),
  count: 0,
  longest: new Int32Array(64),
  positions: new Int32Array(64),
});

/** Takes a value by its number in the history, and returns the position of its item. */
export function addValue(found: ReadItems, key: number, value: number): number {
  const position = reserve(found, 1);
  found.items[position] = itemOf(found.table, key, value);
  return position;
}

/** Takes a list by its number in the history, and returns the position of its first item. */
export function addList(found: ReadItems, key: number, list: number): number {
  if (key >= found.longest.length) {
    found.longest = grownCopy(found.longest, key + 1);
    found.positions = grownCopy(found.positions, key + 1);
  }
  const { table, longest, positions } = found;
  const { lists } = table.entries;
  const longestList = longest[key]!;
  const from = positions[key]!;
  const length = sizeOfList(lists, list);
  const shared = longestList === 0 ? 0 : commonPrefix(lists, longestList, list);
  // A prefix of the longest read needs no storage of its own.
  if (shared === length) return from;
  const position = reserve(found, length);
  const { items } = found;
  for (let i = 0; i < shared; i++) items[position + i] = items[from + i]!;
  for (let i = shared; i < length; i++)
    items[position + i] = itemOf(table, key, itemOfList(lists, list, i));
  if (longestList === 0 || length > sizeOfList(lists, longestList)) {
    longest[key] = list;
    positions[key] = position;
  }
  return position;
}

/** Reserves `length` elements at the end of `items`, and returns the position of the first. */
function reserve(found: ReadItems, length: number): number {
  const { items, count } = found;
  if (count + length > items.length) {
    found.table.meter.take(4 * Math.max(items.length, length));
    found.items = grownCopy(items, count + length);
  }
  found.count += length;
  return count;
}

function commonPrefix(lists: Lists, a: number, b: number): number {
  const lengthMax = Math.min(sizeOfList(lists, a), sizeOfList(lists, b));
  let length = 0;
  while (length < lengthMax && itemOfList(lists, a, length) === itemOfList(lists, b, length))
    length++;
  return length;
}
