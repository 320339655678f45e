/** Says whether a poll for work may find a row that was left in some state. */
import type { Exchange } from '../../src/core/model/exchange.ts';

/** A statement from its first WHERE on, and its parameters, in lower case. */
export const conditionOf = ({ text, parameters }: Pick<Exchange, 'text' | 'parameters'>): string =>
  `${text.slice(Math.max(0, text.search(/\bWHERE\b/i)))} ${parameters.join(' ')}`.toLowerCase();

const patternOf = (column: string): string =>
  String.raw`\b${column.toLowerCase().replaceAll(/\W/g, '.')}\b`;

export const mentionsColumn = (condition: string, column: string): boolean =>
  new RegExp(patternOf(column)).test(condition);

/** Whether the condition tests the column only for equality with other words. */
export function rulesOutWord(condition: string, column: string, word: string): boolean {
  const otherTest = new RegExp(String.raw`${patternOf(column)}["\x60]?\s*(<|>|!|not\b|is\b|::)`);
  return (
    mentionsColumn(condition, column) &&
    !condition.includes(word.toLowerCase()) &&
    !otherTest.test(condition)
  );
}

/**
 * Whether the condition cannot hold for the row: it asks for another word, or for NULL in a column
 * that has a value. A column that it only returns, joins or sorts by rules nothing out.
 */
export function rulesOutRow(condition: string, row: Readonly<Record<string, unknown>>): boolean {
  if (/\b(or|union|not)\b(?! null)/.test(condition)) return false;
  return Object.entries(row).some(([column, value]) => {
    const hasTest = (test: string): boolean =>
      new RegExp(String.raw`${patternOf(column)}["\x60]?\s*${test}`).test(condition);
    if (value !== null && hasTest('is null')) return true;
    const isCompared = hasTest(String.raw`(=|in\s*\()\s*['$?]`);
    return isStateWord(value) && isCompared && rulesOutWord(condition, column, value);
  });
}

/** Whether a value is a short word, as states are. */
export const isStateWord = (value: unknown): value is string =>
  typeof value === 'string' && /^[a-z][a-z _-]{0,29}$/i.test(value);
