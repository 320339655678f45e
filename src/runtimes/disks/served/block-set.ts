/** A set of block numbers, kept as ranges because files have few holes and many blocks. */

/** From `start` to before `end`. */
export type Range = readonly [start: number, end: number];

export class BlockSet {
  /** Ascending, and no two of them touch. */
  readonly #ranges: Range[] = [];

  covers([start, end]: Range): boolean {
    if (start >= end) return true;
    const range = this.#ranges[this.#firstEndingFrom(end)];
    return range !== undefined && range[0] <= start;
  }

  add([start, end]: Range): void {
    if (this.covers([start, end])) return;
    const [at, met] = this.#touching([start, end]);
    const merged: Range = [
      Math.min(start, met[0]?.[0] ?? start),
      Math.max(end, met.at(-1)?.[1] ?? end),
    ];
    this.#ranges.splice(at, met.length, merged);
  }

  delete([start, end]: Range): void {
    if (start >= end) return;
    const [at, met] = this.#touching([start, end]);
    const rest: Range[] = [
      [met[0]?.[0] ?? start, start],
      [end, met.at(-1)?.[1] ?? end],
    ];
    this.#ranges.splice(at, met.length, ...rest.filter(([from, to]) => from < to));
  }

  #touching([start, end]: Range): [at: number, ranges: readonly Range[]] {
    const first = this.#firstEndingFrom(start);
    let after = first;
    while (after < this.#ranges.length && this.#ranges[after]![0] <= end) after += 1;
    return [first, this.#ranges.slice(first, after)];
  }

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
