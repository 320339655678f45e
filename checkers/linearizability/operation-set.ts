/**
 * A set of operations as bits, with a hash that is updated in constant time.
 *
 * Only a window of its words matters: those before `low` are all ones, those from `high` on are all
 * zeros. Operations are numbered by their calls, and rarely take effect far ahead of each other, so
 * the window is as narrow as the history is concurrent, regardless of its length. Only the window
 * is compared and stored.
 */
export interface OperationSet {
  readonly words: Int32Array;
  /** How many words at the beginning are full. */
  low: number;
  /** The index after the last non-empty word; never below `low`. */
  high: number;
  /** The exclusive or of the members' random words (Zobrist 1970). */
  hash: number;
}

/** Shared by all sets without words, because allocating an empty array is as slow as any other. */
export const noWords = new Int32Array();

export const operationSet = (size: number): OperationSet => ({
  words: size === 0 ? noWords : new Int32Array(Math.ceil(size / 32)),
  low: 0,
  high: 0,
  hash: 0,
});

export const has = (set: OperationSet, operation: number): boolean =>
  (set.words[operation >>> 5]! & (1 << (operation & 31))) !== 0;

/** Adds an operation, which must not be a member yet. */
export function addToSet(set: OperationSet, operation: number): void {
  const { words } = set;
  const word = operation >>> 5;
  words[word]! |= 1 << (operation & 31);
  set.hash ^= scramble(operation);
  if (word >= set.high) set.high = word + 1;
  while (set.low < words.length && words[set.low] === allOnes) set.low++;
}

/** Removes an operation, which must be a member. */
export function removeFromSet(set: OperationSet, operation: number): void {
  const { words } = set;
  const word = operation >>> 5;
  words[word]! &= ~(1 << (operation & 31));
  set.hash ^= scramble(operation);
  if (word < set.low) set.low = word;
  while (set.high > set.low && words[set.high - 1] === 0) set.high--;
}

const allOnes = -1;

/** The finaliser of MurmurHash3: a fixed pseudo-random word for each number. */
export function scramble(value: number): number {
  let hash = Math.imul(value + 1, 0x9e3779b1);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}
