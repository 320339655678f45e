/**
 * Recognises a statement across executions. Its values, such as ids and times, differ each time, so
 * the scheduler identifies it by its template: the text without those values.
 */
import { hash } from 'node:crypto';
import { dialectOf, isSql } from '../protocols/registry.ts';
import { accessOf, sqlWordsOf } from '../access.ts';
import { isCatalogTable } from '../../sql/built-ins.ts';
import type { Exchange } from '../../core/model/exchange.ts';
import { splitTags } from '../../sql/tags.ts';
import { memoizeSql, sqlTokens } from '../../sql/tokens.ts';

type Request = Pick<Exchange, 'protocol' | 'text'>;

/** A part of a Redis key or URL path is a value if it has a digit, is long, or looks random. */
const looksLikeValue = /\d|.{20}|([A-Z].*){3}/;

/**
 * Returns a statement's template as a digest. The text is not used, because statement ids contain
 * the template and are not redacted.
 */
export function templateOf({ protocol, text }: Request): string {
  const dialect = dialectOf(protocol);
  // `splitTags` separates the tags in a SQL comment from the statement itself.
  if (dialect) return sqlTemplate(splitTags(text)[1], dialect);
  // For Redis and HTTP, the template is the command or method with its keys or path.
  const { reads, writes } = accessOf(protocol, text);
  const names = [...writes, ...reads].map((name) =>
    name.replaceAll(/[^:/.{}]+/g, (part) => (looksLikeValue.test(part) ? '?' : part)),
  );
  const command = text.split(' ', 1)[0]!.replace('EVALSHA', 'EVAL');
  return digest([command, ...new Set(names)].join(' '));
}

const digest = (text: string): string => hash('sha1', text).slice(0, 10);

const sqlTemplate = memoizeSql((sql, dialect) =>
  digest(
    sqlTokens(sql, dialect)
      // Keep keywords, punctuation and names, and turn each value into `?`.
      .map(({ kind, key, text }) => key || (kind === 'name' ? text : '?'))
      .join(' ')
      // Drivers generate the names of savepoints and cursors.
      .replaceAll(/\b(SAVEPOINT|DECLARE|(?:RELEASE|ROLLBACK TO)(?: SAVEPOINT)?) \S+/g, '$1')
      // Negative numbers, constants, the digits in names, and casts of values.
      .replaceAll(/- \?|\b(?:NULL|TRUE|FALSE)\b|\d+/g, '?')
      .replaceAll(/\? : : \w+/g, '?')
      // Lists of values and of rows count as one, whatever their length.
      .replaceAll(/\?(?: , \?)+/g, '?')
      .replaceAll(/(\( [^()]* \))(?: , \1)+/g, '$1'),
  ),
);

const catalogSources = ['FROM', 'JOIN'].flatMap((clause) => [
  `${clause} PG_CATALOG .`,
  `${clause} INFORMATION_SCHEMA .`,
]);

/**
 * Whether a statement touches no application data, like `SET`, `SELECT 1` or a catalog query.
 * Drivers send these on new and idle connections, so they vary between executions.
 */
export function isHousekeeping({ protocol, text }: Request): boolean {
  const { kind, reads, locks } = accessOf(protocol, text);
  if (kind !== 'read' || locks || !isSql(protocol)) return kind === 'session';
  const isCatalog = sqlWordsOf({ protocol, text }).has(...catalogSources);
  return isCatalog || reads.every(isCatalogTable);
}
