/** Ranks two requests that update one table, by how likely their race is to lose an update. */
import { comparableName } from '../../traffic/field-values.ts';
import type { DatabaseSchema } from '../footprint.ts';
import type { SurveyedRequest } from '../survey.ts';
import { changedPartsOf, type TableWrite, writtenBackBy } from './row-writes.ts';
import { rowIdOf } from './rows.ts';

/** A recorded request or a derived edit, with its updates of one table. */
export interface TableWriter {
  readonly request: SurveyedRequest;
  readonly write: TableWrite;
  /** The fields in the request's body, as comparable names. */
  readonly sentNames: ReadonlySet<string>;
}

export interface Overlap {
  readonly writers: readonly [TableWriter, TableWriter];
  /** Those that may save a stale copy of what the other one changes. */
  readonly suspects: readonly TableWriter[];
  /** Lower is likelier to lose an update. */
  readonly rank: number;
}

export const overlapRanks = { bothWriteBack: 0, writesBack: 1, sameColumn: 2, apart: 3 } as const;

/** Each two writers of a table that belong to different endpoints, the best first. */
export function overlapsOf(writers: readonly TableWriter[]): Overlap[] {
  const byTable = Map.groupBy(writers, ({ write }) => write.table);
  const all = [...byTable.values()].flatMap((ofTable) =>
    ofTable.flatMap((one, index) =>
      ofTable
        .slice(index + 1)
        .filter((other) => other.request.action !== one.request.action)
        .map((other) => overlapOf(one, other)),
    ),
  );
  return all.toSorted((a, b) => a.rank - b.rank);
}

function overlapOf(one: TableWriter, other: TableWriter): Overlap {
  const writers = [one, other] as const;
  // A value that the client has sent is not a stale copy: it overwrites in a serial order too.
  const suspects = writers.filter(({ write, sentNames }, index) =>
    writtenBackBy(write, writers[1 - index]!.write)
      .values()
      .some((column) => !sentNames.has(comparableName(column))),
  );
  if (suspects.length === 2) return { writers, suspects, rank: overlapRanks.bothWriteBack };
  if (suspects.length === 1) return { writers, suspects, rank: overlapRanks.writesBack };
  const isApart = writers.every(({ write }, index) =>
    write.assigned.union(write.changed).isDisjointFrom(writers[1 - index]!.write.changed),
  );
  return { writers, suspects, rank: isApart ? overlapRanks.apart : overlapRanks.sameColumn };
}

/**
 * For two edits through one endpoint. Undefined unless they update the same row, and each changes
 * something there that the other leaves alone.
 */
export function rankOfEdits(
  one: TableWrite,
  other: TableWrite,
  { tables }: DatabaseSchema,
): number | undefined {
  if (one.table !== other.table) return undefined;
  const othersById = new Map(other.rows.map((row) => [rowIdOf(row, tables), row]));
  const assignsAny = ({ assigned }: TableWrite, parts: ReadonlySet<string>): boolean =>
    parts.values().some((part) => assigned.has(part.split('.')[1]!.toLowerCase()));
  for (const row of one.rows) {
    const same = othersById.get(rowIdOf(row, tables));
    if (same === undefined) continue;
    const [ofOne, ofOther] = [changedPartsOf(row), changedPartsOf(same)];
    if (ofOne.isSubsetOf(ofOther) || ofOther.isSubsetOf(ofOne)) continue;
    const writesBack =
      assignsAny(one, ofOther.difference(ofOne)) || assignsAny(other, ofOne.difference(ofOther));
    return writesBack ? overlapRanks.writesBack : overlapRanks.apart;
  }
  return undefined;
}
