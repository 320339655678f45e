/**
 * Counts the net change of a database's rows since each checkpoint.
 *
 * An image is a string from which a row can be restored exactly. The ledger treats a table as a
 * multiset of images, so neither keys nor the order of writes matter: an update counts -1 for the
 * old image and +1 for the new one, and a change that is undone cancels out.
 */
import type { Row } from '../../../core/model/explore.ts';

export interface Delta<Table> {
  readonly table: Table;
  readonly image: string;
  /** The number of rows with this image that were added, or removed if it is negative. */
  readonly count: number;
  /**
   * Parses the image. Absent if the row is only restored, and not compared between trials (the runs
   * of `dsp explore`, which each start from a checkpoint).
   */
  readonly row?: () => Row;
}

/** How the data of a store changed during a period. */
export interface DataSegment {
  /**
   * Moves the store's checkpoint from the end of the period to its start. `reset` then goes there.
   */
  undo(): void;
  redo(): void;
  /** Adds the period that follows, of the same store. */
  extend(next: this): void;
}

export class Ledger<Table extends { readonly id: string }> {
  /** The changes after each checkpoint, oldest first, by table and image. */
  readonly #levels = [new Map<string, Delta<Table>>()];

  /** The changes since the newest checkpoint. */
  get deltas(): Delta<Table>[] {
    return [...this.#levels.at(-1)!.values()];
  }

  add(delta: Delta<Table>): void {
    const level = this.#levels.at(-1)!;
    const id = `${delta.table.id} ${delta.image}`;
    const count = (level.get(id)?.count ?? 0) + delta.count;
    if (count === 0) level.delete(id);
    else level.set(id, { ...delta, count });
  }

  checkpoint(): void {
    this.#levels.push(new Map());
  }

  /** Merges the changes since the newest checkpoint into those of the previous one. */
  dropCheckpoint(): void {
    for (const delta of this.#levels.pop()!.values()) this.add(delta);
  }

  /** Makes the present data the only checkpoint, and returns the changes since the oldest one. */
  cut(): DataSegment {
    const segment = new LedgerSegment(
      this,
      this.#levels.flatMap((level) => [...level.values()]),
    );
    this.#levels.splice(0, Infinity, new Map());
    return segment;
  }
}

class LedgerSegment<Table extends { readonly id: string }> implements DataSegment {
  readonly #ledger: Ledger<Table>;
  readonly #net = new Ledger<Table>();

  constructor(ledger: Ledger<Table>, deltas: readonly Delta<Table>[]) {
    this.#ledger = ledger;
    for (const delta of deltas) this.#net.add(delta);
  }

  undo(): void {
    for (const delta of this.#net.deltas) this.#ledger.add(delta);
  }

  redo(): void {
    for (const delta of this.#net.deltas) this.#ledger.add({ ...delta, count: -delta.count });
  }

  extend(next: this): void {
    for (const delta of next.#net.deltas) this.#net.add(delta);
  }
}

/** Returns one element for each row that was added (`sign` 1) or removed (`sign` -1). */
export const expandDeltas = <Table>(
  deltas: readonly Delta<Table>[],
  sign: 1 | -1,
): Delta<Table>[] =>
  deltas.flatMap((delta) => Array.from({ length: delta.count * sign }, () => delta));

/** Parses JSON. Numbers that a double cannot hold become strings. */
export const parseExactly = (json: string): unknown =>
  mayBeRounded.test(json) ? parseWithSource(json) : JSON.parse(json);

/** A double holds any 15 digits. Most rows have no more, and a reviver is slow. */
const mayBeRounded = /(?:^|[\s:,[])-?(?:[\d.]{16}|[\d.]+e)/i;

const parseWithSource = (json: string): unknown =>
  JSON.parse(json, (_, value: unknown, context?: { source: string }) => {
    if (typeof value !== 'number') return value;
    const { source } = context!;
    // `source` is the number as the JSON spells it. If its digits differ, parsing has rounded it.
    const isSafe = Math.abs(value) <= Number.MAX_SAFE_INTEGER;
    return isSafe && digitsOf(source) === digitsOf(String(value)) ? value : source;
  });

/** The significant digits of a number, without sign, point and exponent. */
const digitsOf = (number: string): string =>
  number.replaceAll(/e.*|\D/gi, '').replaceAll(/^0+|0+$/g, '');
