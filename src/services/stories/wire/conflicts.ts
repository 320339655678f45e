/**
 * Finds the conflicts between two actions. A read has missed a write if it covers the written
 * row, and ended before the write was committed. If each action has missed a write of the other,
 * no serial order explains them: a lost update, a write skew, or a check before an insert.
 */
import { isKeyValue, isServiceCall } from '../../../wire/protocols/registry.ts';
import { endNs, type LoggedStatement, tookEffect } from './statement.ts';
import { isColumn, valuesOf } from './values.ts';

/** A read that did not see another action's write. */
export interface MissedWrite {
  readonly read: LoggedStatement;
  readonly write: LoggedStatement;
  /** The result of `overlapOf` for the two. */
  readonly overlap: number;
  /** False if the read and the write's commit overlapped in time, so their order is unknown. */
  readonly isCertain: boolean;
}

/** Returns 2 if both touch the same row or key, 0 if they do not, and 1 if that is not known. */
export function overlapOf(statement: LoggedStatement, write: LoggedStatement): number {
  const { reads, writes } = statement.access;
  const isShared = (name: string): boolean => reads.includes(name) || writes.includes(name);
  if (statement.to !== write.to || !write.access.writes.some(isShared)) return 0;
  if (isKeyValue(write.protocol) || isServiceCall(write.protocol)) return 2;
  const { rows, returned } = valuesOf(statement);
  // The values that identify the written rows, by column.
  const written = Map.groupBy(valuesOf(write).rows, ([column]) => column);
  // In a join, an `id` is usually that of the first table. So if the write is to another table, its
  // `id` is compared as `<table>_id`.
  if (!write.access.writes.includes(writes[0] ?? reads[0]!) && written.has('id'))
    written.set(`${write.access.writes[0]!.toLowerCase()}_id`, written.get('id')!).delete('id');
  // For each of the write's identifying columns that `cells` has too: do the values agree?
  const agreementWith = (cells: typeof rows, isSame: typeof isColumn): boolean[] =>
    [...written].flatMap(([column, writtenCells]) => {
      const others = cells.filter(([name]) => isSame(name, column));
      if (others.length === 0) return [];
      return others.some((other) => writtenCells.some((cell) => cell[1] === other[1]));
    });
  const byCondition = agreementWith(rows, (a, b) => a === b);
  if (byCondition.length > 0) return byCondition.every(Boolean) ? 2 : 0;
  // The conditions share no column, so compare with the rows that the statement returned. That
  // works only for an update: an inserted row cannot be in the read's result.
  const byResult = write.access.assigns?.length ? agreementWith(returned, isColumn) : [];
  return byResult.length === 0 ? 1 : byResult.every(Boolean) ? 2 : 0;
}

/**
 * Returns the reads of `reader` that missed a write of `writer` and preceded its own last write.
 */
export function missesOf(
  reader: readonly LoggedStatement[],
  writer: readonly LoggedStatement[],
): MissedWrite[] {
  const lastNs = reader.findLast(tookEffect)?.arrivedNs ?? -Infinity;
  const reads = reader.filter(
    (each) => each.access.kind === 'read' && !each.isError && each.arrivedNs <= lastNs,
  );
  return writer.filter(tookEffect).flatMap((write) => {
    const commit = write.transaction.at(-1)!;
    const isCertain = (read: LoggedStatement): boolean => endNs(read) < commit.arrivedNs;
    // A read that waited for the writer's lock has seen its write.
    const isPossible = (read: LoggedStatement): boolean =>
      read.arrivedNs < endNs(commit) && !read.waitedFor && !read.access.locks;
    return reads
      .filter((read) => isCertain(read) || isPossible(read))
      .map((read) => ({ read, write, overlap: overlapOf(read, write), isCertain: isCertain(read) }))
      .filter(({ overlap }) => overlap > 0);
  });
}

export const haveRaced = (
  one: readonly LoggedStatement[],
  other: readonly LoggedStatement[],
): boolean => missesOf(one, other).length > 0 && missesOf(other, one).length > 0;
