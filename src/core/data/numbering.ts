/**
 * Interns values: numbers them in order of first appearance. Small integers, the most frequent
 * values in histories, need no hash table. It uses plain data and functions instead of a class,
 * because it is called several times for each operation of a history.
 */
import { grownCopy } from './larger.ts';

export interface Numbering<T> {
  /** The values, indexed by their numbers. */
  readonly values: T[];
  /** The number of each value that is not an index of `small`. */
  readonly others: Map<T, number>;
  /** Indexed by a small integer: its assigned number plus one, or 0 for none. */
  small: Int32Array;
}

/** Numbers are assigned from 0. */
export const numbering = <T>(): Numbering<T> => ({
  values: [],
  others: new Map(),
  small: new Int32Array(64),
});

/** The number of an equal value (SameValueZero), or a new one. */
export function internedNumberOf<T>(numbering: Numbering<T>, value: T): number {
  if (typeof value === 'number' && isSmall(value)) return numberOfSmall(numbering, value);
  return numberOfOther(numbering, value);
}

function numberOfOther<T>({ values, others }: Numbering<T>, value: T): number {
  const existing = others.get(value);
  if (existing !== undefined) return existing;
  others.set(value, values.push(value) - 1);
  return values.length - 1;
}

/** Like `internedNumberOf`, for a value that is known to be a small integer. */
export function numberOfSmall<T>(numbering: Numbering<T>, value: T & number): number {
  if (value >= numbering.small.length) return numberBeyondTable(numbering, value);
  const numberPlusOne = numbering.small[value]!;
  if (numberPlusOne > 0) return numberPlusOne - 1;
  // Adding 0 turns -0 into 0, so that the stored value does not depend on which came first.
  const count = numbering.values.push((value + 0) as typeof value);
  numbering.small[value] = count;
  return count - 1;
}

/** A short history with the key 1,000,000 must not cost a table of megabytes. */
const sparse = { valueMin: 2 ** 16, countMax: 256 };

function numberBeyondTable<T>(numbering: Numbering<T>, value: T & number): number {
  const { values, others } = numbering;
  if (value >= sparse.valueMin && values.length < sparse.countMax)
    return numberOfOther(numbering, value);
  const small = grownCopy(numbering.small, value + 1);
  numbering.small = small;
  for (const [number, early] of values.slice(0, sparse.countMax).entries())
    if (isIndexOf(small, early) && others.delete(early)) small[early] = number + 1;
  return numberOfSmall(numbering, value);
}

const isIndexOf = (small: Int32Array, value: unknown): value is number =>
  typeof value === 'number' && isSmall(value) && value < small.length;

/** The number of an equal value; undefined if it has none. */
export function knownNumberOf<T>({ small, others }: Numbering<T>, value: T): number | undefined {
  if (!isIndexOf(small, value)) return others.get(value);
  const numberPlusOne = small[value]!;
  return numberPlusOne > 0 ? numberPlusOne - 1 : undefined;
}

export const isSmall = (value: number): boolean =>
  value >= 0 && value < smallMax && Number.isInteger(value);

export const smallMax = 2 ** 24;
