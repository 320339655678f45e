/**
 * A hash table from the bytes of a string to its number in a `Numbering`, which gives each distinct
 * value a consecutive number. With it the parsers' fast path allocates no string for one that it
 * has read before. The table is only a cache: other code adds to the numbering too.
 */
import { internedNumberOf, type Numbering } from '../../../core/data/numbering.ts';

export interface TextNumbers {
  readonly numbering: Numbering<unknown>;
  /** Whether an unknown string is added to the numbering. Otherwise `unknownText` is returned. */
  readonly addsNew: boolean;
  /**
   * Open addressing, with `slotLength` integers per slot: hash, number plus one (0 for a free
   * slot), offset in `bytes`, and length.
   */
  slots: Int32Array;
  count: number;
  /** The bytes of all strings in the table. */
  bytes: Uint8Array;
  bytesUsed: number;
}

const hashField = 0;
const numberField = 1;
const beginField = 2;
const lengthField = 3;
const slotLength = 4;

export const textNumbers = <T>(numbering: Numbering<T>, addsNew: boolean): TextNumbers => ({
  numbering,
  addsNew,
  slots: new Int32Array(256 * slotLength),
  count: 0,
  bytes: new Uint8Array(1024),
  bytesUsed: 0,
});

export const unknownText = -1;

/** To be called with each byte in turn, beginning with a hash of 0. */
export const hashed = (hash: number, byte: number): number => (Math.imul(hash, 131) + byte) | 0;

/**
 * Up to this length, equal hashes prove that two ASCII strings of the same length are equal: the
 * hash is their bytes as digits in base 131, and four such digits fit into 32 bits.
 */
const distinctMax = 4;
/** Longer strings seldom repeat, so they are not cached. */
const lengthMax = 64;

/** The number of the ASCII string from `from` up to `to`, or `unknownText` if it has none. */
export function numberOfText(
  table: TextNumbers,
  source: Buffer,
  from: number,
  to: number,
  hash: number,
): number {
  const { slots, bytes } = table;
  const length = to - from;
  const mask = slots.length - 1;
  let slot = firstSlotOf(hash) & mask;
  for (; slots[slot + numberField] !== 0; slot = (slot + slotLength) & mask) {
    if (slots[slot + hashField] !== hash || slots[slot + lengthField] !== length) continue;
    if (length <= distinctMax || isSame(bytes, slots[slot + beginField]!, source, from, to))
      return slots[slot + numberField]! - 1;
  }
  return numberOfUncached(table, source, from, to, hash, slot);
}

/** Asks the numbering, and caches the result in the free `slot` that ended the search. */
function numberOfUncached(
  table: TextNumbers,
  source: Buffer,
  from: number,
  to: number,
  hash: number,
  slot: number,
): number {
  const length = to - from;
  const text = source.toString('latin1', from, to);
  const number = table.addsNew
    ? internedNumberOf<unknown>(table.numbering, text)
    : (table.numbering.others.get(text) ?? unknownText);
  if (number !== unknownText && length <= lengthMax) {
    table.slots.set([hash, number + 1, table.bytesUsed, length], slot);
    storeBytes(table, source, from, to);
  }
  return number;
}

/**
 * The offset at which probing starts, before masking: always a multiple of `slotLength`. The
 * multiplication spreads consecutive numbers, which would otherwise fill long runs of slots.
 */
function firstSlotOf(hash: number): number {
  const spread = Math.imul(hash, 0x9e3779b1);
  return Math.imul(spread ^ (spread >>> 15), slotLength);
}

function isSame(
  bytes: Uint8Array,
  begin: number,
  source: Uint8Array,
  from: number,
  to: number,
): boolean {
  for (let at = from; at < to; at++) if (bytes[begin + at - from] !== source[at]) return false;
  return true;
}

/** Stores the bytes of a new entry, counts it, and doubles the table once it is over half full. */
function storeBytes(table: TextNumbers, source: Buffer, from: number, to: number): void {
  const end = table.bytesUsed + to - from;
  if (end > table.bytes.length) {
    const more = new Uint8Array(2 * table.bytes.length);
    more.set(table.bytes);
    table.bytes = more;
  }
  for (let at = from; at < to; at++) table.bytes[table.bytesUsed++] = source[at]!;
  table.count++;
  if (2 * slotLength * table.count > table.slots.length) rehash(table);
}

function rehash(table: TextNumbers): void {
  const { slots: old } = table;
  const slots = new Int32Array(2 * old.length);
  const mask = slots.length - 1;
  for (let from = 0; from < old.length; from += slotLength) {
    if (old[from + numberField] === 0) continue;
    let slot = firstSlotOf(old[from + hashField]!) & mask;
    while (slots[slot + numberField] !== 0) slot = (slot + slotLength) & mask;
    for (let i = 0; i < slotLength; i++) slots[slot + i] = old[from + i]!;
  }
  table.slots = slots;
}
