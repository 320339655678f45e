/**
 * Numbers texts by their bytes, so that no string is made of a text that was read before. The
 * numbers are those of a numbering which others use too.
 */
import { numberOf, type Numbering } from '../../../core/data/numbering.ts';

export interface TextNumbers {
  readonly numbering: Numbering<unknown>;
  /** False if texts that the numbering does not have are left to the caller. */
  readonly addsNew: boolean;
  /** An open hash table: the fields below for each slot. A number of 0 marks a free one. */
  slots: Int32Array;
  count: number;
  /** The bytes of all texts in the table. */
  bytes: Uint8Array;
  bytesUsed: number;
}

const atHash = 0;
const atNumber = 1;
const atBegin = 2;
const atLength = 3;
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

/** Up to this length no two ASCII texts of the same length have the same hash. */
const distinctMax = 4;
/** Longer texts seldom repeat. */
const lengthMax = 64;

/** The number of the ASCII text from `from` up to `to`; `unknownText` if it has none. */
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
  let slot = startOf(hash) & mask;
  for (; slots[slot + atNumber] !== 0; slot = (slot + slotLength) & mask) {
    if (slots[slot + atHash] !== hash || slots[slot + atLength] !== length) continue;
    if (length <= distinctMax || isSame(bytes, slots[slot + atBegin]!, source, from, to))
      return slots[slot + atNumber]! - 1;
  }
  const text = source.toString('latin1', from, to);
  const number = table.addsNew
    ? numberOf<unknown>(table.numbering, text)
    : (table.numbering.others.get(text) ?? unknownText);
  if (number !== unknownText && length <= lengthMax) {
    slots.set([hash, number + 1, table.bytesUsed, length], slot);
    keep(table, source, from, to);
  }
  return number;
}

const startOf = (hash: number): number => Math.imul(hash ^ (hash >>> 15), slotLength);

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

function keep(table: TextNumbers, source: Buffer, from: number, to: number): void {
  const end = table.bytesUsed + to - from;
  if (end > table.bytes.length) {
    const more = new Uint8Array(2 * table.bytes.length);
    more.set(table.bytes);
    table.bytes = more;
  }
  for (let at = from; at < to; at++) table.bytes[table.bytesUsed++] = source[at]!;
  if (2 * slotLength * ++table.count > table.slots.length) spread(table);
}

function spread(table: TextNumbers): void {
  const { slots: old } = table;
  const slots = new Int32Array(2 * old.length);
  const mask = slots.length - 1;
  for (let from = 0; from < old.length; from += slotLength) {
    if (old[from + atNumber] === 0) continue;
    let slot = startOf(old[from + atHash]!) & mask;
    while (slots[slot + atNumber] !== 0) slot = (slot + slotLength) & mask;
    for (let i = 0; i < slotLength; i++) slots[slot + i] = old[from + i]!;
  }
  table.slots = slots;
}
