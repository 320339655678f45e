/**
 * Finds the subjects of a broken invariant, which are the rows that it rejected and their tables,
 * and scores how well statements match one.
 */
import { fields } from '../../../core/data/fields.ts';
import type { Finding } from '../../../core/findings/verdict.ts';
import { marksIn } from '../../../core/history/entry-columns.ts';
import type { History } from '../../../core/history/entry.ts';
import { actionMarks, amountColumn } from '../../../core/model/action-marks.ts';
import { accessOf } from '../../../wire/access.ts';
import { nounStem, referenceStem } from '../../../core/text/inflection.ts';
import type { LoggedStatement } from './statement.ts';
import { type Cell, hasValue, valuesOf } from './values.ts';

/** One rejected row, or the id of an action that was lost or repeated. */
export interface FindingSubject {
  /** Empty if they are not known. */
  readonly tables: readonly string[];
  readonly columns: readonly string[];
  readonly values: readonly string[];
  /** Whether this is the row that the finding's headline quotes. */
  readonly isFirst?: boolean;
}

export function findingSubjectsOf({ details }: Finding, history: History): FindingSubject[] {
  const { markIndex } = fields(details);
  const mark = actionMarks(marksIn(history), 'invariant').find(({ index }) => index === markIndex);
  const { query, message, rows } = fields(mark?.failure);
  const tables =
    typeof query === 'string'
      ? accessOf(query.includes('`') ? 'mysql' : 'postgresql', query).reads
      : [];
  // The assertion's message shows rows as JSON, so its keys are the columns. Amounts do not
  // identify a row.
  const names = new Set(String(message).match(/\w+(?=":)/g));
  const columns = [...names].filter((name) => !amountColumn.test(name));
  const rejected: unknown[][] = Array.isArray(rows) ? rows.filter(Array.isArray) : [];
  return (rejected.length > 0 ? rejected : [[]]).map((row, index) => ({
    tables,
    columns,
    values: storedValues(row),
    isFirst: index === 0,
  }));
}

/**
 * In a recorded row, the numbers inside a string follow it: `5@example.org`, then 5. They may be
 * workload keys, but are not column values, so they are dropped.
 */
function storedValues(row: readonly unknown[]): string[] {
  let embeddedNumbers: unknown[] = [];
  return row.flatMap((value) => {
    if (embeddedNumbers.shift() === value) return [];
    embeddedNumbers = typeof value === 'string' ? (value.match(/\b\d+\b/g) ?? []).map(Number) : [];
    return String(value);
  });
}

export const isOnTables = ({ access }: LoggedStatement, { tables }: FindingSubject): boolean =>
  tables.some((table) => access.reads.includes(table) || access.writes.includes(table));

/** The score of a value that identifies a statement's row, in the column that the subject names. */
export const keyMatch = 3;

/**
 * Scores how well statements fit the subject. For `product=2, stock=86`, `WHERE product_id = 2` is
 * strong evidence, whereas `SET stock = 86` may be about any product.
 */
export function matchOf(
  statements: readonly LoggedStatement[],
  { columns, values }: FindingSubject,
): number {
  const scoreOf = (statement: LoggedStatement, value: string, index: number): number => {
    const { sent, rows, returned } = valuesOf(statement);
    const table = statement.access.writes[0] ?? statement.access.reads[0] ?? '';
    const isNamed = ([name]: Cell): boolean =>
      (columns.length === values.length ? [columns[index]!] : columns).some(
        (column) =>
          referenceStem(column) === referenceStem(name) ||
          (name === 'id' && referenceStem(column) === nounStem(table)),
      );
    const keys = rows.filter((cell) => cell[1] === value);
    if (keys.some(isNamed)) return keyMatch;
    const isFound = hasValue(sent, value) || hasValue(returned, value);
    // A value in any other column is weak evidence. The row's first value counts four times as much
    // as the later ones.
    return (Number(isFound) + Number(keys.length > 0)) / (index === 0 ? 2 : 8);
  };
  return values
    .map((value, index) =>
      statements.reduce((most, each) => Math.max(most, scoreOf(each, value, index)), 0),
    )
    .reduce((sum, score) => sum + score, 0);
}
