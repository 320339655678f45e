/**
 * The set of configurations that a search has visited: the required operations that took effect,
 * the state, and the optional operations spent.
 *
 * Every continuation of a configuration is also possible with fewer optional operations spent. So
 * one that spends a superset of a visited one is not new (dominance). Rows are hashed by required
 * set and state; each has its own list of spent sets, which keeps probe chains short.
 *
 * Required operations must take effect. Optional ones have an unknown outcome, and are "spent"
 * once the search lets them take effect. An `OperationSet` is a bit set in which only the words
 * from `low` to `high` vary.
 */
import { noWords, type OperationSet, scramble } from './operation-set.ts';

export interface Configurations {
  /** Adds the configuration; false if it, or one that dominates it, was visited. */
  visit(required: OperationSet, spent: OperationSet, state: number): boolean;
  /** Whether it, or one that dominates it, was visited. */
  wasVisited(required: OperationSet, spent: OperationSet, state: number): boolean;
  /** Memory in use, including the copy that the next growth makes. */
  bytes(): number;
}

/**
 * Rows and spent sets are records in flat arrays of words. A row is `[hash, state, low, window
 * length, first spent set, ...window]`, where the window holds the required set's words from `low`
 * on. A spent set is `[next spent set, length, ...words]`.
 */
const rowHeader = 5;
/** The offsets of a row's fields; the hash is at 0. */
const stateField = 1;
const lowField = 2;
const lengthField = 3;
const firstSpentField = 4;
const spentHeader = 2;
const none = -1;

export function configurations(): Configurations {
  const rows = arena();
  const spentSets = arena();
  // A hash table with linear probing. Each slot has the offset of a row, or `none`.
  let slots = noWords;
  let count = 0;

  function slotOf(hash: number, required: OperationSet, state: number): number {
    const mask = slots.length - 1;
    let slot = hash & mask;
    for (;;) {
      const row = slots[slot]!;
      if (row === none || sameRow(rows.words, row, hash, required, state)) return slot;
      slot = (slot + 1) & mask;
    }
  }

  function growSlots(): void {
    const old = slots;
    slots = new Int32Array(Math.max(64, old.length * 2)).fill(none);
    const mask = slots.length - 1;
    for (const row of old) {
      if (row === none) continue;
      let slot = rows.words[row]! & mask;
      while (slots[slot] !== none) slot = (slot + 1) & mask;
      slots[slot] = row;
    }
  }

  function addRow(hash: number, required: OperationSet, state: number): number {
    const length = required.high - required.low;
    const row = rows.reserve(rowHeader + length);
    const { words } = rows;
    words[row] = hash;
    words[row + stateField] = state;
    words[row + lowField] = required.low;
    words[row + lengthField] = length;
    words[row + firstSpentField] = none;
    for (let i = 0; i < length; i++) words[row + rowHeader + i] = required.words[required.low + i]!;
    if (++count * 2 > slots.length) growSlots();
    return row;
  }

  function addSpent(row: number, spent: OperationSet): void {
    const offset = spentSets.reserve(spentHeader + spent.high);
    const { words } = spentSets;
    words[offset] = rows.words[row + firstSpentField]!;
    words[offset + 1] = spent.high;
    for (let i = 0; i < spent.high; i++) words[offset + spentHeader + i] = spent.words[i]!;
    rows.words[row + firstSpentField] = offset;
  }

  return {
    visit(required, spent, state) {
      if (slots.length === 0) growSlots();
      const hash = hashOf(required, state);
      const slot = slotOf(hash, required, state);
      const known = slots[slot]!;
      if (known === none) {
        // The new row will begin there. The slot is set first, because `addRow` may rehash the
        // table.
        slots[slot] = rows.used();
        addSpent(addRow(hash, required, state), spent);
        return true;
      }
      if (isDominated(spentSets.words, rows.words[known + firstSpentField]!, spent)) return false;
      addSpent(known, spent);
      return true;
    },
    wasVisited(required, spent, state) {
      if (count === 0) return false;
      const known = slots[slotOf(hashOf(required, state), required, state)]!;
      return (
        known !== none && isDominated(spentSets.words, rows.words[known + firstSpentField]!, spent)
      );
    },
    bytes() {
      const held = slots.length + rows.words.length + spentSets.words.length;
      const next = Math.max(
        2 * slots.length,
        grownLength(rows.words.length),
        grownLength(spentSets.words.length),
      );
      return 4 * (held + next);
    },
  };
}

const hashOf = (required: OperationSet, state: number): number => required.hash ^ scramble(~state);

function sameRow(
  words: Int32Array,
  row: number,
  hash: number,
  required: OperationSet,
  state: number,
): boolean {
  if (words[row] !== hash || words[row + stateField] !== state) return false;
  const length = required.high - required.low;
  if (words[row + lowField] !== required.low || words[row + lengthField] !== length) return false;
  for (let i = 0; i < length; i++)
    if (words[row + rowHeader + i] !== required.words[required.low + i]) return false;
  return true;
}

/** Whether one of the list's sets is contained in `spent`. */
function isDominated(words: Int32Array, first: number, spent: OperationSet): boolean {
  for (let offset = first; offset !== none; offset = words[offset]!) {
    const length = words[offset + 1]!;
    if (length > spent.high) continue;
    let i = 0;
    while (i < length && (words[offset + spentHeader + i]! & ~spent.words[i]!) === 0) i++;
    if (i === length) return true;
  }
  return false;
}

/**
 * Arrays double, but large ones grow by a quarter only, because unused capacity counts against the
 * memory budget too.
 */
const grownLength = (length: number): number =>
  length < 2 ** 22 ? 2 * length : Math.ceil(1.25 * length);

interface Arena {
  /** Replaced when it grows: read it again after each `reserve`. */
  words: Int32Array;
  used(): number;
  /** Allocates words; returns the index of the first. */
  reserve(length: number): number;
}

function arena(): Arena {
  let used = 0;
  const self: Arena = {
    words: noWords,
    used: () => used,
    reserve(length) {
      const offset = used;
      used += length;
      if (used > self.words.length) {
        const grown = new Int32Array(Math.max(256, used, grownLength(self.words.length)));
        grown.set(self.words);
        self.words = grown;
      }
      return offset;
    },
  };
  return self;
}
