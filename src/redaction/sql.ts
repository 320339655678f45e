/**
 * Finds the literals and parameters of SQL that belong to secret columns. It reads tokens, not a
 * grammar, because statements come in several dialects, truncated, and inside log lines.
 *
 * A value belongs to the secret name before it in the same expression, as in `token = lower($1)`,
 * or to the column at its position, as in `(name, password) VALUES ($1, $2)`.
 */
import { type Dialect, logDialect, sqlTokens } from '../sql/tokens.ts';
import { jsonStringFinder } from './json-strings.ts';
import { type Secrecy, type SecretNames, strictest } from './names.ts';
import type { Hide } from './patterns.ts';

export interface RedactedSql {
  readonly text: string;
  /** The secrecy of the secret parameters, by their index from 0. */
  readonly parameters: ReadonlyMap<number, Secrecy>;
  /** The secrecy of aliases such as `password AS p`, by the alias in lower case. */
  readonly aliases: ReadonlyMap<string, Secrecy>;
}

type Names = Pick<SecretNames, 'secrecyOf'>;

const endsExpression =
  /^(?:and|or|where|from|set|values?|select|limit|offset|order|group|having|returning|on|join|valid|;)$/i;

/** Rewrites a statement. `redact` is called for each literal, with its quotes, and each comment. */
export function redactSql(sql: string, dialect: Dialect, names: Names, redact: Hide): RedactedSql {
  const tokens = sqlTokens(dialect === logDialect ? withoutEscapedSpace(sql) : sql, dialect);
  const words = tokens.map((token) => token.text);
  const secrecyByTokenIndex = byPosition(words, names);
  const parameters = new Map<number, Secrecy>();
  const aliases = new Map<string, Secrecy>();
  let text = '';
  let copied = 0;
  let depth = 0;
  let namedDepth = 0;
  let questionMarks = 0;
  // The secrecy of the last secret name in the current expression, found at `namedDepth`.
  let nameSecrecy: Secrecy;
  const rewrite = (start: number, end: number, secrecy?: Secrecy): void => {
    text += sql.slice(copied, start) + redact(sql.slice(start, end), secrecy);
    copied = end;
  };
  let end = 0;
  for (const [i, { kind, text: word, start }] of tokens.entries()) {
    // A long gap between two tokens may be a comment.
    if (start > end + 2) rewrite(end, start);
    end = start + word.length;
    const before = words[i - 1] ?? '';
    const after = words[i + 1];
    if (word === '.' || (after === '.' && (kind === 'name' || kind === 'word'))) continue;
    const secrecy = secrecyByTokenIndex.get(i) ?? nameSecrecy ?? comparedWith(words, i, names);
    // A token in double quotes may be a name or a string. If the dialect allows both, it counts as
    // a string where a secret value is expected, or else if it is more than one word.
    const isString =
      word[0] === '"'
        ? dialect.hasDoubleQuotedStrings &&
          after !== '.' &&
          (secrecy
            ? /^(?:[=(,]|by|password|like)$/i.test(before)
            : kind === 'string' && !/^"\w+"$/.test(word))
        : kind === 'string';
    if (word === '(') depth++;
    else if (word === ')') namedDepth = Math.min(namedDepth, --depth);
    // The secret name's expression ends at a keyword, or at a comma that is not nested deeper.
    else if (word === ',' ? depth <= namedDepth : endsExpression.test(word))
      nameSecrecy = undefined;
    else if (kind === 'parameter') {
      const index = word === '?' ? questionMarks++ : Number(word.slice(1)) - 1;
      if (secrecy !== undefined) parameters.set(index, secrecy);
    } else if (
      isString ||
      (kind === 'number' && (dialect === logDialect || !Number.isNaN(Number(word))))
    ) {
      rewrite(start, end, secrecy);
      // A string may name the argument after it, as in `set_config('app.secret', 'x')`.
      if (nameSecrecy === undefined && after === ',' && /^'[\w.]+'$/.test(word))
        secrecyByTokenIndex.set(i + 2, secrecyByTokenIndex.get(i + 2) ?? names.secrecyOf(word));
    } else if (nameSecrecy !== undefined && /^as$/i.test(before))
      aliases.set(word.replaceAll(/["`]/g, '').toLowerCase(), nameSecrecy);
    else if (
      nameSecrecy === undefined &&
      after !== '.' &&
      !/^(?:into|table|from|update)$/i.test(before)
    ) {
      nameSecrecy = /^(?:identified|crypt)$/i.test(word) ? 'always' : names.secrecyOf(word);
      namedDepth = depth;
    }
  }
  rewrite(end, sql.length);
  return { text, parameters, aliases };
}

/** Hides a literal's content. It keeps the quotes, and the ellipsis of a truncated value. */
export function hideLiteral(literal: string, secrecy: Secrecy, hide: Hide): string {
  if (secrecy === undefined || /^\(\d+ bytes\)$/.test(literal)) return literal;
  const [, open, , value, close] = /^((?:[eE](?='))?(['"]|\$(?!\d)\w*\$|))(.*?)(…?\2?)$/s.exec(
    literal,
  )!;
  return open! + hide(value!, secrecy) + close!;
}

/**
 * The secrecy of the column to the right of token `i`, as in `$1 = token`. In `$1 = users.token`,
 * the table and its dot are skipped.
 */
const comparedWith = (words: readonly string[], i: number, names: Names): Secrecy =>
  words[i + 1] === '=' && !words[i]!.startsWith('"')
    ? names.secrecyOf(words[words[i + 3] === '.' ? i + 4 : i + 2] ?? '')
    : undefined;

/** Pairs values with a preceding list of columns. Returns their secrecy by token index. */
function byPosition(words: readonly string[], names: Names): Map<number, Secrecy> {
  const found = new Map<number, Secrecy>();
  for (let i = 0, openIndex = 0; i < words.length; i++) {
    if (words[i] === '(') openIndex = i;
    if (words[i] !== ')') continue;
    const closeIndex = i;
    // Skip the `AS (` of `WITH t (a, b) AS (VALUES`.
    if (/^as\(values$/i.test(words.slice(i + 1, i + 4).join(''))) i += 2;
    // The parentheses hold columns only if values follow them, and they are not a subquery.
    if (!/^(?:values?|select|overriding|=|in)$/i.test(words[i + 1] ?? '')) continue;
    if (/^select$/i.test(words[openIndex + 1]!)) continue;
    const list = words.slice(openIndex + 1, closeIndex).join('');
    const columns = list.split(',').map((name) => names.secrecyOf(name));
    const strictestOfColumns = strictest(columns);
    openIndex = i;
    if (strictestOfColumns === undefined) continue;
    // Where rows are computed, any value may end up in the secret column.
    const isComputed = !/^(?:values?|=)$/i.test(words[++i]!);
    const isQuery = isComputed && !/^in$/i.test(words[i]!);
    // Walk through the rows of values. `column` is the index within the current row, and only
    // commas at depth 1 advance it.
    for (let depth = 0, column = 0; ++i < words.length && words[i] !== ';';) {
      const word = words[i]!;
      if (word === '(' || word === '[') column = depth++ === 0 ? 0 : column;
      else if (word === ')' || word === ']') depth--;
      else if (word === ',') column += Number(depth === 1);
      else if (depth <= 0 && !isQuery) break;
      else if (!isComputed || word[0] !== '"')
        found.set(i, isComputed ? strictestOfColumns : columns[column]);
    }
  }
  return found;
}

/**
 * Matches the start of a statement that may write a secret, or the position after a prefix with
 * which PostgreSQL logs any statement.
 */
const statementStart =
  /\b(?:(?:insert|replace) (?:ignore )?into|(?:create|alter) (?:user|role)|update \S{1,100} set|set password)\b|(?<=(?:STATEMENT|QUERY): {2}|LOG: {2}(?:duration: \S{1,20} ms {2})?(?:statement|execute \S{1,100}): |SQL statement \\?")/gi;
const firstTable = /\b(?:into|update|from)\s+([\w."`\\]{1,200})/i;

/** Redacts the statements that a log line or a message quotes. Line breaks are preserved. */
export function hideQuotedSql(text: string, names: SecretNames, hide: Hide): string {
  // Every `statementStart` has a space, and most keys and values have none.
  if (!text.includes(' ')) return text;
  const stringEndAt = jsonStringFinder(text);
  let result = '';
  let copied = 0;
  for (const { index } of text.matchAll(statementStart)) {
    if (index < copied) continue;
    const end = stringEndAt(index) ?? text.length;
    result += text.slice(copied, index) + hideInStatement(text.slice(index, end), names, hide);
    copied = end;
    if (end === text.length) break;
  }
  return result + text.slice(copied);
}

function hideInStatement(sql: string, names: SecretNames, hide: Hide): string {
  const table = firstTable.exec(sql)?.[1] ?? '';
  const secrecyOf = (column: string): Secrecy =>
    names.secrecyIn(table, column.replaceAll('\\', ''));
  const hideLines: Hide = (value, secrecy) =>
    value.includes('\n')
      ? value.replaceAll(/\S[^\r\n]*/g, (line) => hide(line, 'always'))
      : hide(value, secrecy);
  const redact: Hide = (literal, secrecy) => hideLiteral(literal, secrecy, hideLines);
  return redactSql(sql, logDialect, { secrecyOf }, redact).text;
}

/** Turns the `\n` between the words of a statement in JSON into space of the same length. */
const withoutEscapedSpace = (sql: string): string =>
  sql.replaceAll(/\\{1,2}[nrt]/g, (escape) => '\n'.padStart(escape.length));
