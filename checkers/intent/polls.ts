/** Says whether a poll for work may find a row that was left in some state. */
import type { Exchange } from '../../src/core/model/exchange.ts';
import { sqlTokensOf } from '../../src/wire/access.ts';

/** A statement from its first WHERE on, without comments, and its parameters, in lower case. */
export function conditionOf(poll: Pick<Exchange, 'protocol' | 'text' | 'parameters'>): string {
  const tokens = sqlTokensOf(poll);
  const start = tokens.findIndex(({ key }) => key === 'WHERE');
  const words = tokens
    .slice(Math.max(0, start))
    .map(({ text, isSpaced }) => (isSpaced ? ` ${text}` : text));
  return `${words.join('').trimStart()} ${poll.parameters.join(' ')}`.toLowerCase();
}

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
