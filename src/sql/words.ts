/** Finds keywords in SQL by its tokens, so that comments, strings and quoted names never match. */
import { splitTags } from './tags.ts';
import { type Dialect, memoizeSql, sqlTokens } from './tokens.ts';

/**
 * Returns each statement in upper case, with one space between its tokens and without comments.
 * Values and quoted names become `?`, except in `SET`.
 */
export const statementWords = (sql: string, dialect: Dialect): readonly string[] =>
  cachedWords(splitTags(sql)[1], dialect);

const cachedWords = memoizeSql((sql, dialect): readonly string[] => {
  const tokens = sqlTokens(sql, dialect);
  const keepsStrings = tokens[0]?.key === 'SET';
  const words = tokens.map(({ key, text }) => key || (keepsStrings ? text.toUpperCase() : '?'));
  return words.join(' ').replace(/ ;$/, '').split(/ ; ?/);
});

/** Phrases are written like the result of `statementWords`: `ON CONFLICT`, `COUNT (`. */
export class SqlWords {
  readonly statements: readonly string[];

  /** Without a dialect the text is not SQL, and has no words. */
  constructor(text: string, dialect: Dialect | undefined) {
    this.statements = dialect ? statementWords(text, dialect) : [];
  }

  /** Whether the first statement begins with one of the phrases, after any opening parentheses. */
  startsWith(...phrases: readonly string[]): boolean {
    const first = `${this.statements[0] ?? ''} `.replace(/^[( ]+/, '');
    return phrases.some((phrase) => first.startsWith(`${phrase} `));
  }

  /** Whether any statement has one of the phrases. */
  has(...phrases: readonly string[]): boolean {
    const all = ` ${this.statements.join(' ; ')} `;
    return phrases.some((phrase) => all.includes(` ${phrase} `));
  }

  /** The one of these single words that comes first. */
  firstOf(...wanted: readonly string[]): string | undefined {
    return this.statements.flatMap((each) => each.split(' ')).find((word) => wanted.includes(word));
  }
}
