/**
 * Finds the literals and parameters of SQL that belong to secret columns. It reads tokens, not a
 * grammar, because statements come in several dialects, truncated, and inside log lines.
 *
 * A value belongs to the secret name before it in the same expression, as in `token = lower($1)`,
 * or to the column at its position, as in `(name, password) VALUES ($1, $2)`.
 */
import { type Secrecy, type SecretNames, strictest } from './names.ts';
import type { Hide } from './patterns.ts';

export interface RedactedSql {
  readonly text: string;
  /** By index, from 0. */
  readonly parameters: ReadonlyMap<number, Secrecy>;
  /** Of `password AS p`, by the alias in lower case. */
  readonly aliases: ReadonlyMap<string, Secrecy>;
}

const token =
  /--[^\n]*|\/\*.*?(?:\*\/|$)|'(?:[^'\\]|\\.|''){0,16384}'?|(\$(?!\d)\w*\$).*?(?:\1|$)|\\?"[^"]*"|`[^`]*`|\[secret-\d+\]|\$?\w+|\S/gs;
const endsExpression =
  /^(?:and|or|where|from|set|values?|select|limit|offset|order|group|having|returning|on|join|valid|;)$/i;

export function redactSql(sql: string, names: SecretNames, hide: Hide): RedactedSql {
  const matches = [...sql.matchAll(token)].filter(([word]) => !/^(?:--|\/\*)/.test(word));
  const words = matches.map(([word]) => word);
  const positional = byPosition(words, names);
  const [parameters, aliases] = [new Map<number, Secrecy>(), new Map<string, Secrecy>()];
  let [text, copied, depth, namedDepth, questionMarks] = ['', 0, 0, 0, 0];
  let named: Secrecy;
  for (const [i, word] of words.entries()) {
    const [before = '', after] = [words[i - 1], words[i + 1]];
    const secrecy = positional.get(i) ?? named ?? comparedWith(words, i, names);
    // MySQL has strings in double quotes, PostgreSQL names.
    const isString = secrecy && word[0] === '"' && /^(?:[=(,]|by|password)$/i.test(before);
    if (word === '(') depth++;
    else if (word === ')') namedDepth = Math.min(namedDepth, --depth);
    else if (word === ',' ? depth <= namedDepth : endsExpression.test(word)) named = undefined;
    else if (/^(?:\?|\$\d+)$/.test(word)) {
      const index = word === '?' ? questionMarks++ : Number(word.slice(1)) - 1;
      if (secrecy !== undefined) parameters.set(index, secrecy);
    } else if (/^['$\d]/.test(word) || (isString && after !== '.')) {
      text += sql.slice(copied, matches[i]!.index) + hideLiteral(word, secrecy, hide);
      copied = matches[i]!.index + word.length;
      // As in `set_config('app.secret', 'x')`.
      if (named === undefined && after === ',' && /^'[\w.]+'$/.test(word))
        positional.set(i + 2, positional.get(i + 2) ?? names.secrecyOf(word));
    } else if (named !== undefined && /^as$/i.test(before))
      aliases.set(word.replaceAll(/["`]/g, '').toLowerCase(), named);
    else if (named === undefined && after !== '.' && !/^(?:into|table|from|update)$/i.test(before))
      [named, namedDepth] = [
        /^(?:identified|crypt)$/i.test(word) ? 'always' : names.secrecyOf(word),
        depth,
      ];
  }
  return { text: text + sql.slice(copied), parameters, aliases };
}

/** Keeps the quotes, and the ellipsis of a truncated value. */
export function hideLiteral(literal: string, secrecy: Secrecy, hide: Hide): string {
  if (secrecy === undefined) return literal;
  const [, open, value, close] = /^(['"]|\$\w*\$|)(.*?)(…?\1?)$/s.exec(literal)!;
  return open! + hide(value!, secrecy) + close!;
}

/** For `$1 = users.token`. */
const comparedWith = (words: readonly string[], i: number, names: SecretNames): Secrecy =>
  words[i + 1] === '=' && !words[i]!.startsWith('"')
    ? names.secrecyOf(words[words[i + 3] === '.' ? i + 4 : i + 2] ?? '')
    : undefined;

/** The secrecy of the tokens that follow a list of columns, by their index. */
function byPosition(words: readonly string[], names: SecretNames): Map<number, Secrecy> {
  const found = new Map<number, Secrecy>();
  for (let i = 0, open = 0; i < words.length; i++) {
    if (words[i] === '(') open = i;
    if (words[i] !== ')' || !/^(?:values?|select|overriding|=|in)$/i.test(words[i + 1] ?? ''))
      continue;
    const list = words.slice(open + 1, i).join('');
    const columns = list.split(',').map((name) => names.secrecyOf(name));
    const ofAny = strictest(columns);
    open = i;
    if (ofAny === undefined) continue;
    // Where rows are computed, any value may end up in the secret column.
    const isComputed = !/^(?:values?|=)$/i.test(words[++i]!);
    const isQuery = isComputed && !/^in$/i.test(words[i]!);
    for (let depth = 0, column = 0; ++i < words.length && words[i] !== ';';) {
      const word = words[i]!;
      if (word === '(' || word === '[') column = depth++ === 0 ? 0 : column;
      else if (word === ')' || word === ']') depth--;
      else if (word === ',') column += Number(depth === 1);
      else if (depth <= 0 && !isQuery) break;
      else if (!isComputed || word[0] !== '"') found.set(i, isComputed ? ofAny : columns[column]);
    }
  }
  return found;
}

const statementStart =
  /\b(?:(?:insert|replace) (?:ignore )?into|(?:create|alter) (?:user|role)|update \S{1,100} set|set password)\b|(?<=STATEMENT: {2})/i;
const keyDetail = /(Key \(([^=\n]{1,200})\)=\()(.{1,2000})(?=\))/g;

/** For a log line or a message that may quote a statement, or PostgreSQL's `Key (a)=(b)`. */
export function hideQuotedSql(line: string, names: SecretNames, hide: Hide): string {
  const text = line.replace(keyDetail, (_, before: string, columns: string, values: string) => {
    const all = columns.split(',').map((name) => names.secrecyOf(name));
    const hidden = values
      .split(', ')
      .map((value, i) => hide(value, all[Math.min(i, all.length - 1)]));
    return before + hidden.join(', ');
  });
  const start = text.search(statementStart);
  return start === -1
    ? text
    : text.slice(0, start) + redactSql(text.slice(start), names, hide).text;
}
