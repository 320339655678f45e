/**
 * Lists encoded as whole numbers. Histories are full of them: the pairs of compare-and-sets,
 * transactions and their micro-operations, results of reads of lists.
 *
 * A value is a number. A non-negative one is the index of a plain value. The complement of a
 * negative one is the place of a list in `items`: first its length, then its items, which are
 * values again.
 */
import { larger } from '../data/larger.ts';

/** All lists, one after the other. */
export interface Lists {
  items: Int32Array;
  /** The used part of `items`, which has room for more. */
  length: number;
  /** If `items` would have to grow beyond this, `HistoryTooLarge` is thrown. */
  readonly lengthMax: number;
}

export const noLists = (room: number, lengthMax = Number.POSITIVE_INFINITY): Lists => ({
  items: new Int32Array(room + firstPlace),
  length: firstPlace,
  lengthMax,
});

/** Thrown when a history needs more memory than its limit. */
export class HistoryTooLarge extends RangeError {
  override readonly name = 'HistoryTooLarge';
}

/** Place 0 stays unused, because its complement stands for "no value". */
const firstPlace = 1;
/** Marks a missing value. */
export const noValue = ~0;

export const isList = (value: number): boolean => value < noValue;

/** The plain value behind a number; undefined for a list or a missing value. */
export const plainAt = (values: readonly unknown[], value: number): unknown =>
  value < 0 ? undefined : values[value];

export const sizeOfList = ({ items }: Lists, list: number): number => items[~list]!;

export const itemOfList = ({ items }: Lists, list: number, at: number): number =>
  items[~list + 1 + at]!;

/**
 * Items of the lists under construction, those of the innermost list last. The buffer is shared
 * because only one value is encoded at a time.
 */
const begun = { items: new Int32Array(1024), count: 0 };

/** Begins a list. Returns a position to pass to `endList`. */
export const beginList = (): number => begun.count;

export function addItem(item: number): void {
  if (begun.count === begun.items.length) begun.items = larger(begun.items, begun.count + 1);
  begun.items[begun.count++] = item;
}

/** Ends the innermost list and returns it as a value. */
export function endList(lists: Lists, begin: number): number {
  const { items, count } = begun;
  begun.count = begin;
  const size = count - begin;
  const place = claim(lists, size);
  for (let at = 0; at < size; at++) lists.items[place + 1 + at] = items[begin + at]!;
  return ~place;
}

/** Forgets lists that were begun since then and not ended. */
export function dropLists(begin: number): void {
  begun.count = begin;
}

/**
 * Reserves room for a list with the given number of items behind all others, and returns its place.
 * Throws `HistoryTooLarge`.
 */
function claim(lists: Lists, size: number): number {
  const place = lists.length;
  const end = place + size + 1;
  if (end > lists.items.length) makeRoom(lists, end);
  lists.length = end;
  lists.items[place] = size;
  return place;
}

function makeRoom(lists: Lists, least: number): void {
  if (least > lists.lengthMax) {
    // The open lists will never be ended.
    begun.count = 0;
    throw new HistoryTooLarge(
      `the lists of the history take more than ${4 * lists.lengthMax} bytes`,
    );
  }
  lists.items = larger(lists.items, least);
}

/** Decodes a value; lists are built anew. */
export function valueOf(values: readonly unknown[], lists: Lists, value: number): unknown {
  if (!isList(value)) return values[value];
  const made: unknown[] = [];
  const size = sizeOfList(lists, value);
  for (let at = 0; at < size; at++) made.push(valueOf(values, lists, itemOfList(lists, value, at)));
  return made;
}
