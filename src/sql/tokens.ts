/** Splits SQL into tokens. Any string is accepted, including a truncated statement. */
import { memoize } from '../core/data/memoize.ts';

/** The lexical rules of one SQL database. Each SQL protocol defines its dialect in its folder. */
export interface Dialect {
  /** Built by `sqlLexer`. */
  readonly lexer: RegExp;
  readonly nestsComments: boolean;
  /** Whether double quotes can enclose a string. Otherwise they always enclose a name. */
  readonly hasDoubleQuotedStrings: boolean;
}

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

/** A pattern for quoted text in which the quote `q` is escaped by doubling it. */
export const quotedByDoubling = (q: string): string => `${q}[^${q}]*(?:${q}${q}[^${q}]*)*${q}?`;
/** Like `quotedByDoubling`, but a backslash also escapes the next character. */
export const quotedWithEscapes = (q: string): string =>
  String.raw`${q}[^${q}\\]*(?:(?:\\.|${q}${q})[^${q}\\]*)*${q}?`;
const dollarQuoted = String.raw`(\$(?!\d)\w*\$).*?(?:\2|$)`;

/** The sources of the regular expressions in which dialects differ. They must not capture. */
type LexerPatterns = Readonly<Record<'lineComment' | 'string' | 'name' | 'parameter', string>>;

/** The lexer's groups follow `kinds`, except that the second group is a dollar quote's tag. */
export const sqlLexer = ({ lineComment, string, name, parameter }: LexerPatterns): RegExp =>
  new RegExp(
    String.raw`/\*|(?:${lineComment})[^\n]*|(${string}|${dollarQuoted})|(${name})|(${parameter})|` +
      String.raw`(\d\w*(?:\.\d+)?|\[secret-\d+\])|([\w\xc0-\u1fff\u3040-\uffff][\w$\xc0-\u1fff\u3040-\uffff]*)|(\S)`,
    'gs',
  );

/** For SQL of any database in a log line, where JSON may have escaped its quotes. */
export const logDialect: Dialect = {
  lexer: sqlLexer({
    lineComment: '--',
    string: quotedWithEscapes("'"),
    name: '\\\\?"[^"]*"|`[^`]*`',
    parameter: '\\$\\d+|\\?',
  }),
  nestsComments: false,
  hasDoubleQuotedStrings: true,
};

/** Caches a function of a statement, separately for each dialect. */
export function memoizeSql<T>(
  compute: (sql: string, dialect: Dialect) => T,
): (sql: string, dialect: Dialect) => T {
  const caches = new Map<Dialect, (sql: string) => T>();
  return (sql, dialect) => {
    let cached = caches.get(dialect);
    if (cached === undefined) {
      cached = memoize((key) => compute(key, dialect));
      caches.set(dialect, cached);
    }
    return cached(sql);
  };
}

/** Returns the tokens of `sql`, without its comments. */
export function sqlTokens(sql: string, dialect: Dialect): Token[] {
  const tokens: Token[] = [];
  const pattern = dialect.lexer;
  pattern.lastIndex = 0;
  for (let match, end = 0; (match = pattern.exec(sql)) !== null;) {
    const { 0: text, index: start } = match;
    if (text === '/*') pattern.lastIndex = commentEnd(sql, start, dialect.nestsComments);
    // Group 1 is a string. Groups 3 and up are `kinds[1]` and up. A comment matches no group.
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

/** Makes a set of the words in `list`. Its type allows looking up the key of a missing token. */
export const keywords = (list: string): ReadonlySet<string | undefined> =>
  new Set(list.trim().split(/\s+/));

/** A value as the readers write it, unless it is one word: `'it''s'` or `(16 bytes)`. */
export const literalPattern = String.raw`${quotedByDoubling("'")}|\(\d+ bytes\)`;

export const unquoted = (text: string): string =>
  /^['"`]/.test(text) ? text.slice(1, -1).replaceAll(text[0]!.repeat(2), text[0]!) : text;
