/**
 * Sorts the changed rows of large tables into classes, so that one row can stand for each. Two rows
 * are in one class if no comparison of the executions could tell them apart.
 *
 *     row   A alone   B alone   serial   race   pattern
 *     1     11        12        13       13     0 1 2 2
 *     2     21        22        23       23     0 1 2 2   the same class as row 1
 *     3     31        32        33       31     0 1 2 0   a class of its own: an update was lost
 *
 * An updated or deleted row is recognised by its key. A new row, or one from a pool, is recognised
 * by its masked content, and its pattern is the number of its copies.
 */
import type { RowFact } from './facts.ts';
import { json } from './masks.ts';

/** For each row of one execution, its number or `unsorted`. */
export type RowNumbers = Int32Array;

export const unsorted = -1;

export class RowClasses {
  /** The classes of the references, if this instance adds a trial to a copy of them. */
  readonly #base: RowClasses | undefined;
  readonly #numberByIdentity = new Map<string, number>();
  /** By the number of a row, as is `#classes`: the values that its cells have had. */
  readonly #values: (string[] | undefined)[];
  readonly #classes: number[];
  #lastClass: number;

  constructor(base?: RowClasses) {
    this.#base = base;
    this.#values = base ? [...base.#values] : [];
    this.#classes = base ? [...base.#classes] : [];
    this.#lastClass = base ? base.#lastClass : 0;
  }

  /** Splits the classes by one more execution, given the facts of each row to be sorted. */
  add(rows: readonly (readonly RowFact[] | undefined)[]): RowNumbers {
    const numbers = new Int32Array(rows.length).fill(unsorted);
    const patterns = new Map<number, { cells: string; copies: number }>();
    for (const [index, facts] of rows.entries()) {
      if (facts === undefined) continue;
      const number = (numbers[index] = this.#numberOf(facts));
      const known = patterns.get(number);
      if (known) known.copies += 1;
      else patterns.set(number, { cells: this.#patternOf(number, facts), copies: 1 });
    }
    const splits = new Map<string, number>();
    for (const [number, { cells, copies }] of patterns) {
      const split = `${this.#classes[number]} ${copies} ${cells}`;
      if (!splits.has(split)) splits.set(split, ++this.#lastClass);
      this.#classes[number] = splits.get(split)!;
    }
    return numbers;
  }

  /** The size of each class, by the number of its first row. */
  get sizesBySample(): Map<number, number> {
    const samples = new Map<number, number>();
    const sizes = new Map<number, number>();
    for (const [number, rowClass] of this.#classes.entries()) {
      if (!samples.has(rowClass)) samples.set(rowClass, number);
      const sample = samples.get(rowClass)!;
      sizes.set(sample, (sizes.get(sample) ?? 0) + 1);
    }
    return sizes;
  }

  #numberOf(facts: readonly RowFact[]): number {
    const identity = identityOf(facts);
    const known =
      (this.#base && this.#base.#numberByIdentity.get(identity)) ??
      this.#numberByIdentity.get(identity);
    if (known !== undefined) return known;
    this.#numberByIdentity.set(identity, this.#classes.length);
    this.#values.push(undefined);
    return this.#classes.push(0) - 1;
  }

  /** Names the changed cells, and says for each which of the row's earlier values it has. */
  #patternOf(number: number, facts: readonly RowFact[]): string {
    let pattern = '';
    for (const { kind, name, value, isPooled } of facts) {
      pattern += ` ${kind} ${name}`;
      if (kind !== 'update' || isPooled) continue;
      const cell = `${name} ${json(value)}`;
      const earlier = this.#values[number] ?? [];
      if (!earlier.includes(cell)) this.#values[number] = [...earlier, cell];
      pattern += ` ${this.#values[number]!.indexOf(cell)}`;
    }
    return pattern;
  }
}

function identityOf(facts: readonly RowFact[]): string {
  const [{ row, isPooled }] = facts as [RowFact];
  return row === undefined || isPooled ? facts.map(({ text }) => text).join() : row;
}
