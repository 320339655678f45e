/** The data that a broken invariant is about: its tables, and the rows that it rejected. */
import { fields } from '../../../../core/data/fields.ts';
import type { Finding } from '../../../../core/findings/verdict.ts';
import { marksIn } from '../../../../core/history/entry-columns.ts';
import type { History } from '../../../../core/history/entry.ts';
import { actionMarks } from '../../../../core/model/action-marks.ts';
import { accessOf } from '../../../../core/wire/access.ts';
import type { Statement } from './statement.ts';
import { isColumn, valuesOf } from './values.ts';

/** One rejected row, or the id of an action that was lost or repeated. */
export interface Subject {
  /** Empty if they are not known. */
  readonly tables: readonly string[];
  readonly columns: readonly string[];
  readonly values: readonly string[];
  /** It is the row that the headline quotes. */
  readonly isFirst?: boolean;
}

export function subjectsOf({ details }: Finding, history: History): Subject[] {
  const { markIndex } = fields(details);
  const mark = actionMarks(marksIn(history), 'invariant').find(({ index }) => index === markIndex);
  const { query, message, rows } = fields(mark?.failure);
  const tables =
    typeof query === 'string'
      ? accessOf(query.includes('`') ? 'mysql' : 'postgresql', query).reads
      : [];
  const columns =
    String(message)
      .toLowerCase()
      .match(/\w+(?=":)/g) ?? [];
  const rejected: unknown[][] = Array.isArray(rows) ? rows.filter(Array.isArray) : [];
  return (rejected.length > 0 ? rejected : [[]]).map((row, at) => {
    // The row lists the 5 of `5@example.org` too, which may be a key but is not a stored value.
    const parts = row.flatMap((each) => (typeof each === 'string' && each.match(/\d+/g)) || []);
    const whole = row.filter((each) => typeof each === 'string' || !parts.includes(String(each)));
    return { tables, columns, values: [...new Set(whole.map(String))], isFirst: at === 0 };
  });
}

export const isOnTables = ({ access }: Statement, { tables }: Subject): boolean =>
  tables.some((table) => access.reads.includes(table) || access.writes.includes(table));

/** 3 for each of the subject's values in a column of the same name, and 1 for one elsewhere. */
export function matchOf(statements: readonly Statement[], { columns, values }: Subject): number {
  const best = new Map<string, number>();
  for (const { sent, returned } of statements.map(valuesOf))
    for (const [name, value] of [...sent, ...returned]) {
      if (!values.includes(value) || best.get(value) === 3) continue;
      const isNamed = columns.some((each) =>
        each === 'id' ? name === each : isColumn(name, each),
      );
      best.set(value, isNamed ? 3 : 1);
    }
  return best.values().reduce((sum, each) => sum + each, 0);
}
