/** The rows and cells of the generated tables. */

export type Row = readonly string[];

export const code = (text: string): string => `\`${text}\``;

export const codes = (names: readonly string[]): string => names.map(code).join(', ');

/** For a column in which an empty cell would look like an omission. */
export const codesOrDash = (names: readonly string[]): string => codes(names) || '–';

/** The first row is the header. */
export function withoutEmptyColumns(table: readonly Row[]): readonly Row[] {
  const isUsed = (column: number): boolean => table.slice(1).some((row) => row[column] !== '');
  return table.map((row) => row.filter((_, column) => isUsed(column)));
}
