/** Recognises the first repetition of a request that a quota stops. */
import { isSessionRow } from '../../../../checkers/explore/names.ts';
import type {
  Observation,
  References,
  Reply,
  Row,
  RowChange,
} from '../../../core/model/explore.ts';
import { changedNames, type DatabaseSchema } from '../footprint.ts';
import { Unexplorable } from '../seams.ts';

export const unsteadyQuota =
  'its refusal does not repeat from the same data, as with a rate limiter or a counter in memory';

/** A repetition's reply, and the rows that have changed up to then. */
interface RepetitionResult {
  readonly reply: Reply;
  readonly rows: readonly RowChange[];
}

/** A form often refuses with the status of a success, so only the missing row shows it. */
export function isStopped(
  previousRows: readonly RowChange[],
  { reply, rows }: RepetitionResult,
  schema: DatabaseSchema,
): boolean {
  if (reply.outcome !== 'accepted') return true;
  const before = dataRowsOf(previousRows, schema);
  const addsRows = before.some((row) => row.before === undefined);
  return addsRows && summaryOf(before, schema) === summaryOf(dataRowsOf(rows, schema), schema);
}

/** Whether a repetition has updated a row that an earlier one inserted, instead of adding one. */
export function hasReusedRow(
  previousRows: readonly RowChange[],
  rows: readonly RowChange[],
  schema: DatabaseSchema,
): boolean {
  const [earlier, now] = [previousRows, rows].map((all) =>
    Map.groupBy(
      dataRowsOf(all, schema).filter(({ before }) => !before),
      ({ table }) => table,
    ),
  );
  return earlier!.entries().some(([table, inserted]) => {
    const current = now!.get(table) ?? [];
    return (
      current.length === inserted.length &&
      summaryOf(current, schema) !== summaryOf(inserted, schema)
    );
  });
}

/** Whether actor 0 succeeds when `alone`, and actor 1 is stopped when it follows in `serial`. */
export function isAtQuota(
  alone: Observation,
  serial: Observation,
  schema: DatabaseSchema,
): boolean {
  const second = { reply: serial.replies[1]!, rows: serial.rows };
  return alone.replies[0]!.outcome === 'accepted' && isStopped(alone.rows, second, schema);
}

/** Throws an `Unexplorable` unless the two requests compete for the last unit of a quota. */
export function requireQuota(references: References): void {
  const { alone, serial } = references;
  const canSecondSucceed = alone[1]![0]!.replies[1]!.outcome === 'accepted';
  if (!canSecondSucceed || !isAtQuota(alone[0]![0]!, serial[0]![0]!, references))
    throw new Unexplorable('unstable', unsteadyQuota);
}

const dataRowsOf = (rows: readonly RowChange[], schema: DatabaseSchema): RowChange[] =>
  rows.filter((row) => !isSessionRow(row) && changedNames([row], schema).length > 0);

/** Leaves out what changes with every request. */
function summaryOf(rows: readonly RowChange[], { tables, ignore }: DatabaseSchema): string {
  const cellsOf = (table: string, row: Row = {}): unknown[] => {
    const { times = [] } = tables[table] ?? {};
    return Object.entries(row).filter(
      ([column]) => !times.includes(column) && !ignore.includes(`${table}.${column}`),
    );
  };
  const strings = rows.map(({ table, after }) => JSON.stringify([table, cellsOf(table, after)]));
  return strings.toSorted().join();
}
