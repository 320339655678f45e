/** What stays the same in a statement from one trial to the next. */
import { hash } from 'node:crypto';
import { dialectOf, isSql } from '../../core/protocols/registry.ts';
import { accessOf } from '../../core/wire/access.ts';
import type { Exchange } from '../../core/wire/exchange.ts';
import { splitTags } from '../../core/wire/tags.ts';
import { memoizeSql, sqlTokens } from '../../core/wire/tokens.ts';

type Request = Pick<Exchange, 'protocol' | 'text'>;

/** A digest of the text without its values. Ids contain it, and are not redacted. */
export function templateOf({ protocol, text }: Request): string {
  const dialect = dialectOf(protocol);
  if (dialect) return sqlTemplate(splitTags(text)[1], dialect);
  const { reads, writes } = accessOf(protocol, text);
  const names = [...writes, ...reads].map((name) =>
    name.replaceAll(/[^:/.{}]+/g, (part) => (/\d|.{20}|([A-Z].*){3}/.test(part) ? '?' : part)),
  );
  return digest([text.split(' ', 1)[0]!.replace('EVALSHA', 'EVAL'), ...new Set(names)].join(' '));
}

const digest = (text: string): string => hash('sha1', text).slice(0, 10);

const sqlTemplate = memoizeSql((sql, dialect) =>
  digest(
    sqlTokens(sql, dialect)
      .map(({ kind, key, text }) => key || (kind === 'name' ? text : '?'))
      .join(' ')
      .replaceAll(/\b(SAVEPOINT|DECLARE|(?:RELEASE|ROLLBACK TO)(?: SAVEPOINT)?) \S+/g, '$1')
      .replaceAll(/- \?|\b(?:NULL|TRUE|FALSE)\b|\d+/g, '?')
      .replaceAll(/\? : : \w+/g, '?')
      .replaceAll(/\?(?: , \?)+/g, '?')
      .replaceAll(/(\( [^()]* \))(?: , \1)+/g, '$1'),
  ),
);

/** Whether it touches no data. Drivers send these on new and idle connections, so they vary. */
export function isHousekeeping({ protocol, text }: Request): boolean {
  const { kind, reads, locks } = accessOf(protocol, text);
  if (kind !== 'read' || locks || !isSql(protocol)) return kind === 'session';
  const isCatalog = /\b(FROM|JOIN)\s+(pg_catalog|information_schema)\./i.test(text);
  return isCatalog || reads.every((table) => /^(pg_|dual$)/i.test(table));
}
