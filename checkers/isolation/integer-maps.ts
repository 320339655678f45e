/**
 * Many small maps from 32-bit integers to numbers, in one array. Each is a hash table with linear
 * probing. A history uses few keys at a time, so their tables stay in the processor's cache, which
 * one large table would not; and unlike a `Map` for each key, they cost the garbage collector
 * nothing.
 */
import { grownCopy } from '../../src/core/data/larger.ts';

export interface IntegerMaps {
  /** The number of maps. */
  count: number;
  /** By map: its offset in `slots`, the base-2 logarithm of its slot count, and its entry count. */
  begins: Int32Array;
  bits: Int32Array;
  sizes: Int32Array;
  /**
   * Each slot is two elements: the integer that is the key, and the stored number plus one, which
   * is 0 in a free slot. A table of `2 ** bits` slots thus takes `2 << bits` elements.
   */
  slots: Int32Array;
  /** How many elements of `slots` have been handed out to tables. */
  used: number;
  /** The offsets of outgrown tables, for reuse, by the logarithm of their size. */
  readonly spare: readonly number[][];
}

/** Creates an empty collection with capacity for about that many entries in all. */
export const integerMaps = (capacity: number): IntegerMaps => ({
  count: 0,
  begins: new Int32Array(64),
  bits: new Int32Array(64),
  sizes: new Int32Array(64),
  slots: new Int32Array(3 * capacity),
  used: 0,
  spare: Array.from({ length: 32 }, () => []),
});

/** Adds an empty map. Maps are numbered from 0. */
export function addMap(maps: IntegerMaps): void {
  if (maps.count === maps.begins.length)
    for (const column of ['begins', 'bits', 'sizes'] as const)
      maps[column] = grownCopy(maps[column]);
  allocateTable(maps, maps.count++, initialBits);
}

/**
 * Returns the number stored for `integer`, first storing `next` (not negative) if there is none.
 */
export function getOrSet(maps: IntegerMaps, map: number, integer: number, next: number): number {
  const { slots } = maps;
  const bits = maps.bits[map]!;
  const slot = slotOf(slots, maps.begins[map]!, bits, integer);
  const known = slots[slot + 1]!;
  if (known !== 0) return known - 1;
  slots[slot] = integer;
  slots[slot + 1] = next + 1;
  // More than three quarters full.
  if (++maps.sizes[map]! > 3 << (bits - 2)) grow(maps, map);
  return next;
}

/** The slot that has the integer, or the free one where it belongs. */
function slotOf(slots: Int32Array, begin: number, bits: number, integer: number): number {
  const mask = (1 << bits) - 1;
  // Fibonacci hashing. It takes the upper bits of the product, which depend on all bits of the
  // integer.
  let index = (Math.imul(integer, 0x9e3779b1) >> (32 - bits)) & mask;
  while (slots[begin + 2 * index + 1] !== 0 && slots[begin + 2 * index] !== integer)
    index = (index + 1) & mask;
  return begin + 2 * index;
}

/** Moves a map to a larger table, and leaves the old one empty for reuse. */
function grow(maps: IntegerMaps, map: number): void {
  const old = maps.begins[map]!;
  const oldBits = maps.bits[map]!;
  // The first growth is fourfold, because moving entries costs more than the memory of small
  // tables.
  const bits = oldBits + (oldBits === initialBits ? 2 : 1);
  allocateTable(maps, map, bits);
  const { slots } = maps;
  for (let from = old; from < old + (2 << oldBits); from += 2) {
    if (slots[from + 1] === 0) continue;
    const to = slotOf(slots, maps.begins[map]!, bits, slots[from]!);
    slots[to] = slots[from]!;
    slots[to + 1] = slots[from + 1]!;
    slots[from + 1] = 0;
  }
  maps.spare[oldBits]!.push(old);
}

function allocateTable(maps: IntegerMaps, map: number, bits: number): void {
  const spare = maps.spare[bits]!.pop();
  maps.bits[map] = bits;
  maps.begins[map] = spare ?? maps.used;
  if (spare !== undefined) return;
  maps.used += 2 << bits;
  if (maps.used > maps.slots.length) maps.slots = grownCopy(maps.slots, maps.used);
}

const initialBits = 4;
