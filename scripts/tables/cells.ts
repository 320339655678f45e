/** The rows and cells of the generated tables. */

export type Row = readonly string[];

export const code = (text: string): string => `\`${text}\``;

export const codes = (names: readonly string[]): string => names.map(code).join(', ');

/** For a column in which an empty cell would look like an omission. */
export const codesOrDash = (names: readonly string[]): string => codes(names) || '–';
