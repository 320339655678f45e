/** Splits SQL and Redis commands into tokens. Any string is accepted, also a truncated one. */

export type Dialect = 'postgresql' | 'mysql';

export interface Token {
  /** A `name` is in quotes; a `word` is a keyword or a bare name. */
  readonly kind: (typeof kinds)[number];
  readonly text: string;
  /** A word in upper case, or a sign. Empty for the other kinds. */
  readonly key: string;
  readonly start: number;
  /** Whether space or a comment precedes it. */
  readonly isSpaced: boolean;
}

const kinds = ['string', 'name', 'parameter', 'number', 'word', 'sign'] as const;

const doubling = (q: string): string => `${q}[^${q}]*(?:${q}${q}[^${q}]*)*${q}?`;
const escaping = (q: string): string =>
  String.raw`${q}[^${q}\\]*(?:(?:\\.|${q}${q})[^${q}\\]*)*${q}?`;
const dollarQuoted = String.raw`(\$(?!\d)\w*\$).*?(?:\2|$)`;

/** The groups are those of `kinds`, but for the second, which is the tag of a dollar quote. */
const lexer = (comment: string, string: string, name: string, parameter: string): RegExp =>
  new RegExp(
    String.raw`/\*|(?:${comment})[^\n]*|(${string}|${dollarQuoted})|(${name})|(${parameter})|` +
      String.raw`(\d\w*(?:\.\d+)?|\[secret-\d+\])|([\w\xc0-\u1fff\u3040-\uffff][\w$\xc0-\u1fff\u3040-\uffff]*)|(\S)`,
    'gs',
  );

const lexers = {
  postgresql: lexer('--', `[eE]${escaping("'")}|${doubling("'")}`, doubling('"'), '\\$\\d+'),
  mysql: lexer('--\\s|#', `${escaping("'")}|${escaping('"')}`, doubling('`'), '\\?'),
  log: lexer('--', escaping("'"), '\\\\?"[^"]*"|`[^`]*`', '\\$\\d+|\\?'),
};

/** Without comments. `log` is for SQL of any dialect in a log line, which may be JSON. */
export function sqlTokens(sql: string, dialect: Dialect | 'log'): Token[] {
  const tokens: Token[] = [];
  const pattern = lexers[dialect];
  pattern.lastIndex = 0;
  for (let match, end = 0; (match = pattern.exec(sql)) !== null;) {
    const { 0: text, index: start } = match;
    if (text === '/*') pattern.lastIndex = commentEnd(sql, start, dialect === 'postgresql');
    const kind = match[1] === undefined ? kinds[match.indexOf(text, 3) - 2] : 'string';
    if (kind === undefined) continue;
    const key = kind === 'word' || kind === 'sign' ? text.toUpperCase() : '';
    tokens.push({ kind, text, key, start, isSpaced: start > end });
    end = pattern.lastIndex;
  }
  return tokens;
}

function commentEnd(sql: string, start: number, nests: boolean): number {
  const edge = nests ? /\/\*|\*\//g : /\*\//g;
  edge.lastIndex = start + 2;
  for (let match, depth = 1; (match = edge.exec(sql)) !== null;)
    if ((depth += match[0] === '/*' ? 1 : -1) === 0) return edge.lastIndex;
  return sql.length;
}

export const keywords = (list: string): ReadonlySet<string | undefined> =>
  new Set(list.trim().split(/\s+/));

/** A value as the readers write it, unless it is one word: `'it''s'` or `(16 bytes)`. */
export const literalPattern = String.raw`${doubling("'")}|\(\d+ bytes\)`;
const redisWord = new RegExp(String.raw`${literalPattern}|\S+`, 'g');

export const redisWords = (text: string): string[] => text.match(redisWord) ?? [];

export const unquoted = (text: string): string =>
  /^['"`]/.test(text) ? text.slice(1, -1).replaceAll(text[0]!.repeat(2), text[0]!) : text;
