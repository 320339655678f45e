/** Identifies changed rows and their parents, to see which recorded requests meet at one object. */
import { bareName } from '../../../../checkers/explore/names.ts';
import type { RowChange } from '../../../core/model/explore.ts';
import { isIdName, nounOf } from '../../traffic/nouns.ts';
import type { DatabaseSchema } from '../footprint.ts';

type Tables = DatabaseSchema['tables'];

/** `order 17`. The noun stands for the table, because many schemas declare no foreign keys. */
const idOf = (table: string, key: readonly unknown[]): string =>
  `${nounOf(bareName(table))} ${key.map(String).join()}`;

export function rowIdOf({ table, before, after }: RowChange, tables: Tables): string {
  const row = (before ?? after)!;
  const key = tables[table]?.key ?? [];
  return idOf(table, key.length > 0 ? key.map((column) => row[column]) : [JSON.stringify(row)]);
}

/**
 * The ids of the rows that this one points to: by a foreign key, or a column such as `order_id`.
 */
export function parentIdsOf({ table, before, after }: RowChange, tables: Tables): string[] {
  const references = tables[table]?.references ?? {};
  return Object.entries((after ?? before)!).flatMap(([column, value]) => {
    const parent = references[column] ?? (isIdName(column) && nounOf(column) ? column : undefined);
    return parent === undefined || value === null ? [] : [idOf(parent, [value])];
  });
}

export const isUpdate = (row: RowChange): row is Required<RowChange> =>
  row.before !== undefined && row.after !== undefined;
