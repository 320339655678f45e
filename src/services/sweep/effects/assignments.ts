/** Reads from the text of an `UPDATE` how it treats the old values of its columns. */

/** Whether the statement tests a column that it assigns, such as a version or a fencing token. */
export function isConditional(text: string, assigns: readonly string[]): boolean {
  const conditions = (text.match(/\bWHERE\b.*?(?=\bRETURNING\b|\bINSERT\b|$)/gis) ?? []).join(' ');
  const words = new Set(conditions.toLowerCase().match(/\w+/g));
  return assigns.some((column) => words.has(column.toLowerCase()));
}

/** Whether the statement assigns the column without reading it, unlike `SET n = n + 1`. */
export function isBlind(text: string, column: string): boolean {
  const value = assignedValue(text, column);
  return value !== undefined && !new RegExp(String.raw`\b${patternOf(column)}\b`, 'i').test(value);
}

/** Whether the statement adds to the column, or subtracts from it. */
export const isAddition = (text: string, column: string): boolean =>
  !isBlind(text, column) && /[+-]/.test(assignedValue(text, column) ?? '');

function assignedValue(text: string, column: string): string | undefined {
  const untilNext = String.raw`(.*?)(?:,\s*\W?\w+\W?\s*=|\bWHERE\b|$)`;
  return new RegExp(String.raw`\b${patternOf(column)}\W?\s*=${untilNext}`, 'is').exec(text)?.[1];
}

const patternOf = (name: string): string => name.replaceAll(/\W/g, '.');
