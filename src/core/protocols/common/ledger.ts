/**
 * The net change of rows since each checkpoint. A table is a multiset of row images, so neither
 * keys nor the order of writes matter: an update counts -1 for one image and +1 for another.
 */
import type { Row } from '../../model/explore.ts';

export interface Delta<Table> {
  readonly table: Table;
  /** Restores the row exactly. */
  readonly image: string;
  readonly count: number;
  /** Absent if it is not compared. */
  readonly row?: () => Row;
}

export class Ledger<Table extends { readonly id: string }> {
  readonly #levels = [new Map<string, Delta<Table>>()];

  /** Since the newest checkpoint. */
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

  dropCheckpoint(): void {
    for (const delta of this.#levels.pop()!.values()) this.add(delta);
  }
}

/** Each delta with this sign, as often as it counts. */
export const copies = <Table>(deltas: readonly Delta<Table>[], sign: 1 | -1): Delta<Table>[] =>
  deltas.flatMap((delta) => Array.from({ length: delta.count * sign }, () => delta));

/** Parses JSON. Numbers that a double cannot hold become strings. */
export const parseExactly = (json: string): unknown =>
  JSON.parse(json, (_, value: unknown, context?: { source: string }) => {
    if (typeof value !== 'number') return value;
    const { source } = context!;
    const isSafe = Math.abs(value) <= Number.MAX_SAFE_INTEGER;
    return isSafe && digitsOf(source) === digitsOf(String(value)) ? value : source;
  });

const digitsOf = (number: string): string =>
  number.replaceAll(/e.*|\D/gi, '').replaceAll(/^0+|0+$/g, '');
