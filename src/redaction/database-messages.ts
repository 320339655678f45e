/**
 * Hides the values that a database quotes in an error message, such as `Key (token)=(abc)`. If the
 * message names a value's column, the value is as secret as that column. Otherwise it may be
 * anything, so only short numbers, times and constants stay visible.
 */
import { postgresDialect } from '../sql/postgres-dialect.ts';
import { sqlTokens } from '../sql/tokens.ts';
import { anyQuote, type MessageForm } from './message-forms.ts';
import { type Secrecy, type SecretNames, strictest } from './names.ts';
import type { Hide } from './patterns.ts';
import {
  hasDatabaseMessage,
  type QuotedValues,
  quotedValues,
  stringLiteral,
} from './quoted-values.ts';
import { hideLiteral } from './sql.ts';
import { isSecret } from './values.ts';

export interface Hiders {
  readonly names: SecretNames;
  readonly hide: Hide;
  /** Returns a placeholder, but does not hide the value elsewhere, because it may be an id. */
  readonly conceal: (value: string) => string;
}

/** Hides the quoted values of every database message in `text`. The line breaks stay the same. */
export function hideDatabaseValues(text: string, hiders: Hiders): string {
  if (!hasDatabaseMessage(text)) return text;
  let result = '';
  let copied = 0;
  for (const found of quotedValues(text, areHarmless)) {
    result += text.slice(copied, found.start) + hideValues(text, found, hiders);
    copied = found.end;
  }
  return result + text.slice(copied);
}

/** At most eight digits: nine may be a social security number, and more a card number. */
const number = String.raw`[-+$]?\d{1,8}(?:\.\d{1,20})?`;
const time = String.raw`\d\d:\d\d:\d\d(?:\.\d{1,9})?(?:Z|[+-]\d\d(?::\d\d)?)?`;
/** Numbers, ranges, dates, times, and constants such as `t`, `NaN` or COPY's `\N`. */
const harmless = new RegExp(
  String.raw`^(?:${number}(?:-\d{1,8})?|\d{4}-\d\d-\d\d(?:[ T]${time})?|${time}|[[(]${number},${number}[\])]|` +
    String.raw`[tf]|NaN|-?Infinity|DEFAULT|\[object Object\]|\{\}|\[\]|\\{1,2}N)$`,
);
const lineBreaks = /((?:\r?\n)[\t ]*)/;

const isHarmless = (value: string): boolean => !isSecret(value, 'always') || harmless.test(value);

/** Returns values at the even indexes, and their separators at the odd ones. */
const split = (values: string, separator?: RegExp): string[] =>
  separator === undefined ? [values] : values.split(separator);

const mapValues = (parts: string[], change: (value: string, index: number) => string): string =>
  parts.map((part, i) => (i % 2 === 0 ? change(part, i / 2) : part)).join('');

const areHarmless = (values: string, { separator }: MessageForm): boolean =>
  split(values, separator).every((part, i) => i % 2 === 1 || isHarmless(part));

/**
 * Returns the redacted values of one message. `groups` has the key, columns or table that the
 * message names. Values without a column are concealed unless they are harmless.
 */
function hideValues(text: string, found: QuotedValues, hiders: Hiders): string {
  const { form, start, end, groups } = found;
  const { names, hide, conceal } = hiders;
  const values = text.slice(start, end);
  const byLine = (value: string, change: (line: string) => string): string =>
    mapValues(value.split(lineBreaks), change);
  const hideUnnamed = (value: string): string =>
    mapValues(split(value, form.separator), (part) => (isHarmless(part) ? part : conceal(part)));
  const concealLine = (line: string): string => (isSecret(line, 'always') ? conceal(line) : line);
  const hideNamed = (value: string, secrecy: Secrecy): string =>
    secrecy && /\s/.test(value) ? byLine(value, concealLine) : hide(value, secrecy);

  if (form.isLiteralList)
    return values.replaceAll(stringLiteral, (literal) => mapContent(literal, hideUnnamed));
  if (form.sql === 'rows') return mapLiterals(values, (value) => byLine(value, hideUnnamed));
  if (form.sql === 'excerpt' && !stringInSql.test(values)) return values;
  if (names.secrecyOf(groups['key'] ?? '') === 'always') return hideNamed(values, 'always');
  if (groups['columns'] === undefined) return byLine(values, hideUnnamed);

  const columns = columnSecrecies(
    groups['columns'],
    groups['table'] ?? tableNear(text, found),
    names,
  );
  const parts = split(values, form.separator);
  // `parts` alternates values and separators, so this means one value for each column.
  if (parts.length === 2 * columns.length - 1)
    return mapValues(parts, (value, i) => hideNamed(value, columns[i]));
  if (!columns.some(Boolean)) return values;
  // The counts differ if a value has a comma or the list is truncated. So everything from the
  // position of the first secret column on is hidden.
  const keptParts = 2 * columns.findIndex(Boolean);
  return parts.slice(0, keptParts).join('') + byLine(parts.slice(keptParts).join(''), concealLine);
}

/** Changes the text between a literal's quotes. The closing quote may be missing. */
function mapContent(literal: string, change: (content: string) => string): string {
  const quote = literal.charAt(0);
  const closing = literal.length > 1 && literal.endsWith(quote) ? quote : '';
  return quote + change(literal.slice(1, literal.length - closing.length)) + closing;
}

function mapLiterals(sql: string, change: (value: string) => string): string {
  let result = '';
  let copied = 0;
  for (const { kind, text, start } of sqlTokens(sql, postgresDialect)) {
    if (kind !== 'string' && kind !== 'number') continue;
    result += sql.slice(copied, start) + hideLiteral(text, 'always', change);
    copied = start + text.length;
  }
  return result + sql.slice(copied);
}

/** Matches if an excerpt may contain part of a string. It may begin or end inside one. */
const stringInSql = /'|&#|u0027|^\.\.\./;

/** A column may be qualified, or be an expression such as `lower(token::text)`. */
function columnSecrecies(list: string, table: string, names: SecretNames): Secrecy[] {
  return list.split(/, (?![^(]*\))/).map((column) => {
    const identifiers = column.replaceAll(quotes, '').match(/[\w$.]+/g) ?? [];
    return strictest(
      identifiers.map((identifier) => {
        const path = identifier.split('.');
        return names.secrecyIn(path.at(-2) ?? table, path.at(-1)!);
      }),
    );
  });
}

const quotes = new RegExp(anyQuote, 'g');
const contextCharsMax = 400;
const tableBefore = new RegExp(String.raw`(?:constraint|index|relation) ${anyQuote}(\w+)`, 'g');
const tableAfter = new RegExp(String.raw`\btable(?:_name)?${anyQuote}?:? ?${anyQuote}(\w+)`);

/**
 * Guesses the table that a message is about, because `Key (id)=(…)` is a secret in `sessions`. The
 * error before it names a constraint, whose name usually starts with the table's. Drivers print the
 * table after it.
 */
function tableNear(text: string, { start, end }: QuotedValues): string {
  const before = text.slice(Math.max(0, start - contextCharsMax), start);
  const constraint = [...before.matchAll(tableBefore)].at(-1)?.[1];
  const table = constraint ?? tableAfter.exec(text.slice(end, end + contextCharsMax))?.[1];
  return table?.replace(/_(?:id_)?(?:[pf]?key|idx|index|unique)$/, '') ?? '';
}
