/**
 * How the statements of two actions conflict. A read has missed a write if it covers the written
 * row, and ended before the write was committed. If each action has missed a write of the other,
 * no serial order explains them: a lost update, a write skew, or a check before an insert.
 */
import { isKeyValue, isServiceCall } from '../../../../core/protocols/registry.ts';
import { endNs, type Statement, tookEffect } from './statement.ts';
import { isColumn, valuesOf } from './values.ts';

export interface Miss {
  readonly read: Statement;
  readonly write: Statement;
  /** Of `overlapOf`. */
  readonly overlap: number;
  /** Otherwise the read and the commit were in the database at the same time. */
  readonly isCertain: boolean;
}

/** 2 for the same row or key, 1 if that is not known, 0 for different rows or tables. */
export function overlapOf(one: Statement, write: Statement): number {
  const { reads, writes } = one.access;
  const isShared = (name: string): boolean => reads.includes(name) || writes.includes(name);
  if (one.to !== write.to || !write.access.writes.some(isShared)) return 0;
  if (isKeyValue(write.protocol) || isServiceCall(write.protocol)) return 2;
  const { rows, returned } = valuesOf(one);
  const written = Map.groupBy(valuesOf(write).rows, ([column]) => column);
  // In a join, an `id` is usually that of the first table.
  if (!write.access.writes.includes(writes[0] ?? reads[0]!) && written.has('id'))
    written.set(`${write.access.writes[0]!.toLowerCase()}_id`, written.get('id')!).delete('id');
  const agreementWith = (cells: typeof rows, isSame: typeof isColumn): boolean[] =>
    [...written].flatMap(([column, own]) => {
      const others = cells.filter(([name]) => isSame(name, column));
      if (others.length === 0) return [];
      return others.some((other) => own.some((cell) => cell[1] === other[1]));
    });
  const asked = agreementWith(rows, (a, b) => a === b);
  if (asked.length > 0) return asked.every(Boolean) ? 2 : 0;
  // A new row is in no result, but an updated one would be.
  const got = write.access.assigns?.length ? agreementWith(returned, isColumn) : [];
  return got.length === 0 ? 1 : got.every(Boolean) ? 2 : 0;
}

/** The reads of `reader` that missed a write of `writer`, and after which it went on to write. */
export function missesOf(reader: readonly Statement[], writer: readonly Statement[]): Miss[] {
  const lastNs = reader.findLast(tookEffect)?.arrivedNs ?? -Infinity;
  const reads = reader.filter(
    (each) => each.access.kind === 'read' && !each.isError && each.arrivedNs <= lastNs,
  );
  return writer.filter(tookEffect).flatMap((write) => {
    const commit = write.transaction.at(-1)!;
    const isCertain = (read: Statement): boolean => endNs(read) < commit.arrivedNs;
    // A read that waited for the writer's lock has seen its write.
    const isPossible = (read: Statement): boolean =>
      read.arrivedNs < endNs(commit) && !read.waitedFor && !read.access.locks;
    return reads
      .filter((read) => isCertain(read) || isPossible(read))
      .map((read) => ({ read, write, overlap: overlapOf(read, write), isCertain: isCertain(read) }))
      .filter(({ overlap }) => overlap > 0);
  });
}

export const haveRaced = (one: readonly Statement[], other: readonly Statement[]): boolean =>
  missesOf(one, other).length > 0 && missesOf(other, one).length > 0;
