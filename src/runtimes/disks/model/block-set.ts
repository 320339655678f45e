/** A set of block numbers, kept as ranges because files have few holes and many blocks. */

/** Includes `start` and excludes `end`. */
export type BlockRange = readonly [start: number, end: number];

export class BlockSet {
  /** Ascending, and no two of them touch. */
  readonly #ranges: BlockRange[] = [];

  covers([start, end]: BlockRange): boolean {
    if (start >= end) return true;
    const range = this.#ranges[this.#firstEndingFrom(end)];
    return range !== undefined && range[0] <= start;
  }

  add([start, end]: BlockRange): void {
    if (this.covers([start, end])) return;
    const [index, touching] = this.#touching([start, end]);
    const merged: BlockRange = [
      Math.min(start, touching[0]?.[0] ?? start),
      Math.max(end, touching.at(-1)?.[1] ?? end),
    ];
    this.#ranges.splice(index, touching.length, merged);
  }

  delete([start, end]: BlockRange): void {
    if (start >= end) return;
    const [index, touching] = this.#touching([start, end]);
    // The parts of the first and last touched ranges that stick out on either side.
    const remainders: BlockRange[] = [
      [touching[0]?.[0] ?? start, start],
      [end, touching.at(-1)?.[1] ?? end],
    ];
    this.#ranges.splice(index, touching.length, ...remainders.filter(([from, to]) => from < to));
  }

  /** The parts of this range that are in the set, in ascending order. */
  within([start, end]: BlockRange): BlockRange[] {
    const [, touching] = this.#touching([start, end]);
    return touching
      .map(([from, to]): BlockRange => [Math.max(from, start), Math.min(to, end)])
      .filter(([from, to]) => from < to);
  }

  /** Returns the ranges that overlap or adjoin this one, and the index of the first. */
  #touching([start, end]: BlockRange): [index: number, ranges: readonly BlockRange[]] {
    const first = this.#firstEndingFrom(start);
    let after = first;
    while (after < this.#ranges.length && this.#ranges[after]![0] <= end) after += 1;
    return [first, this.#ranges.slice(first, after)];
  }

  /** Binary search for the index of the first range whose end is at or after `block`. */
  #firstEndingFrom(block: number): number {
    let low = 0;
    let high = this.#ranges.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#ranges[middle]![1] < block) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
