/**
 * Recognises the background statements that are about an action without having its id: a worker
 * usually knows only the key of the row that the action inserted.
 */
import { type LoggedStatement, tookEffect } from './statement.ts';
import { valuesOf } from './values.ts';
import { sqlWordsOf } from '../../../wire/access.ts';

/** A UUID, or another long word with a digit. */
const randomWord = /\b(?=[\w-]*\d)[\w-]{16,}\b/g;

const wordsOf = ({ text, parameters, result = '' }: LoggedStatement): string[] =>
  `${text} ${parameters.join(' ')} ${result}`.match(randomWord) ?? [];

/** Whether the statement has the id inside a value, as in `order-17`. */
export const hasIdInText = (statement: LoggedStatement, id: number): boolean =>
  valuesOf(statement).sent.some(
    ([, value]) => /^[a-z]+[-_ :]?(\d+)$/i.exec(value)?.[1] === String(id),
  );

/**
 * Returns a test for statements that name a row which the action inserted. `own` are its requests
 * and statements. `earlier` are the statements before it: a word that they have is not new.
 */
export function namesRowOf(
  own: readonly LoggedStatement[],
  earlier: readonly LoggedStatement[],
): (statement: LoggedStatement) => boolean {
  const inserts = own.filter((each) => tookEffect(each) && sqlWordsOf(each).startsWith('INSERT'));
  const words = new Set(inserts.flatMap(wordsOf));
  if (words.size > 0)
    for (const statement of earlier) for (const word of wordsOf(statement)) words.delete(word);
  // A serial key is in the result of the insert or of the request, and names a row of that table.
  const serialOf = ({ result = '' }: LoggedStatement) => /\bid(?:=|": ?)(\d+)\b/.exec(result)?.[1];
  const [first] = inserts;
  const serial = first && (serialOf(first) ?? own.map(serialOf).find(Boolean));
  const table = first?.access.writes[0];
  return (statement) =>
    (words.size > 0 && wordsOf(statement).some((word) => words.has(word))) ||
    (statement.access.writes.includes(table!) &&
      valuesOf(statement).rows.some(([column, value]) => column === 'id' && value === serial));
}
