/** Reads from the text of a SQL statement the one row that it uses, where that is certain. */
import type { Statement } from '../../core/model/explore.ts';
import { dialectOf } from '../../wire/protocols/registry.ts';
import { nameOf, tablesIn } from '../../sql/tables.ts';
import { keywords, sqlTokens, type Token } from '../../sql/tokens.ts';

/** With one of these, an equality in the statement need not restrict its rows. */
const wideningKeys = keywords('OR XOR NOT CASE BETWEEN IS UNION JOIN WITH | ! ;');
const beforeCondition = keywords('WHERE AND');
const afterCondition = keywords('AND ORDER GROUP LIMIT FOR LOCK RETURNING');

/** A key as it is compared: `5` and `'5'` are one row, and a collation may ignore case. */
export const normalKey = (literal: string): string =>
  literal.replaceAll(/^'|'$/g, '').trim().toLowerCase();

/**
 * The value that a statement on one table requires of this column, as in `WHERE id = $1 AND …`.
 * Undefined if there is none, or if the statement is too complex to be sure.
 */
export function requiredValueOf(
  { protocol, text, parameters }: Pick<Statement, 'protocol' | 'text' | 'parameters'>,
  column: string,
): string | undefined {
  const dialect = dialectOf(protocol);
  const all = dialect ? sqlTokens(text.replace(/;\s*$/, ''), dialect) : [];
  const start = all.findIndex(({ key }) => key === 'WHERE');
  if (start === -1 || tablesIn(all).length !== 1) return undefined;
  // Without the widening keywords, parentheses around conditions mean nothing.
  const tokens = all.slice(start).filter(({ key }) => key !== '(' && key !== ')');
  const isWidening = ({ key }: Token, at: number): boolean =>
    wideningKeys.has(key) && !isInNullTest(tokens, at);
  if (tokens.some(isWidening) || all.slice(1).some(({ key }) => key === 'SELECT')) return undefined;

  const at = tokens.findIndex((token, index) => {
    const opening = tokens[index - 1]?.key === '.' ? tokens[index - 3] : tokens[index - 1];
    const closing = tokens[index + 3];
    return (
      beforeCondition.has(opening?.key) &&
      nameOf(token).toLowerCase() === column.toLowerCase() &&
      tokens[index + 1]?.key === '=' &&
      (closing === undefined || afterCondition.has(closing.key))
    );
  });
  const value = at === -1 ? undefined : tokens[at + 2];
  const literal = value && literalOf(value, all, parameters);
  // A long value is cut short, and a binary one is not shown.
  return literal !== undefined && /^'?[\w-]+'?$/.test(literal) ? normalKey(literal) : undefined;
}

/** `deleted_at IS NULL` and `IS NOT NULL` only narrow a condition. */
function isInNullTest(tokens: readonly Token[], at: number): boolean {
  const start = tokens[at]!.key === 'NOT' ? at - 1 : at;
  const words = tokens.slice(start, start + 3).map(({ key }) => key);
  return /^IS (NOT )?NULL\b/.test(words.join(' '));
}

function literalOf(
  token: Token,
  all: readonly Token[],
  parameters: readonly string[],
): string | undefined {
  if (token.kind === 'number' || token.kind === 'string') return token.text;
  if (token.kind !== 'parameter') return undefined;
  const position = all.filter(({ kind }) => kind === 'parameter').indexOf(token);
  return parameters[token.text === '?' ? position : Number(token.text.slice(1)) - 1];
}
