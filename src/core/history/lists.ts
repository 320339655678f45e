/**
 * Lists encoded as integers. Histories are full of them: the pairs of compare-and-sets,
 * transactions and their micro-operations, results of reads of lists.
 *
 * Each value is encoded as one integer. A non-negative integer is the index of a plain value. The
 * bitwise complement of a negative one is the offset of a list in `items`, which holds the list's
 * length and then its items, encoded in the same way.
 */
import { grownCopy } from '../data/larger.ts';

/** All lists, one after the other. */
export interface Lists {
  items: Int32Array;
  /** The used part of `items`, which has room for more. */
  length: number;
  /** If `items` would have to grow beyond this, `HistoryTooLarge` is thrown. */
  readonly lengthMax: number;
}

export const noLists = (capacity: number, lengthMax = Number.POSITIVE_INFINITY): Lists => ({
  items: new Int32Array(capacity + firstOffset),
  length: firstOffset,
  lengthMax,
});

/** Thrown when a history needs more memory than its limit. */
export class HistoryTooLarge extends RangeError {
  override readonly name = 'HistoryTooLarge';
}

/** Offset 0 stays unused, because its complement means "no value". */
const firstOffset = 1;
/** Marks a missing value. */
export const noValue = ~0;

export const isList = (value: number): boolean => value < noValue;

/** The plain value behind a number; undefined for a list or a missing value. */
export const plainAt = (values: readonly unknown[], value: number): unknown =>
  value < 0 ? undefined : values[value];

export const sizeOfList = ({ items }: Lists, list: number): number => items[~list]!;

export const itemOfList = ({ items }: Lists, list: number, index: number): number =>
  items[~list + 1 + index]!;

/**
 * Items of the lists under construction, those of the innermost list last. The buffer is shared
 * because only one value is encoded at a time.
 */
const pending = { items: new Int32Array(1024), count: 0 };

/** Begins a list. Returns a position to pass to `endList`. */
export const beginList = (): number => pending.count;

export function addItem(item: number): void {
  if (pending.count === pending.items.length)
    pending.items = grownCopy(pending.items, pending.count + 1);
  pending.items[pending.count++] = item;
}

/** Ends the innermost list and returns it as a value. */
export function endList(lists: Lists, begin: number): number {
  const { items, count } = pending;
  pending.count = begin;
  const size = count - begin;
  const offset = allocate(lists, size);
  for (let index = 0; index < size; index++)
    lists.items[offset + 1 + index] = items[begin + index]!;
  return ~offset;
}

/** Discards the unfinished lists that were started at or after `begin`. */
export function dropLists(begin: number): void {
  pending.count = begin;
}

/**
 * Allocates a list of `size` items at the end, and returns its offset. Throws `HistoryTooLarge`.
 */
function allocate(lists: Lists, size: number): number {
  const offset = lists.length;
  const end = offset + size + 1;
  if (end > lists.items.length) grow(lists, end);
  lists.length = end;
  lists.items[offset] = size;
  return offset;
}

function grow(lists: Lists, lengthMin: number): void {
  if (lengthMin > lists.lengthMax) {
    // The open lists will never be ended.
    pending.count = 0;
    throw new HistoryTooLarge(
      `the lists of the history take more than ${4 * lists.lengthMax} bytes`,
    );
  }
  lists.items = grownCopy(lists.items, lengthMin);
}

/** Decodes a value; lists are rebuilt. */
export function valueOf(values: readonly unknown[], lists: Lists, value: number): unknown {
  if (!isList(value)) return values[value];
  const decoded: unknown[] = [];
  const size = sizeOfList(lists, value);
  for (let index = 0; index < size; index++)
    decoded.push(valueOf(values, lists, itemOfList(lists, value, index)));
  return decoded;
}
