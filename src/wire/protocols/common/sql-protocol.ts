/** The members of `Protocol` that are the same for every SQL database, given its dialect. */
import { cachedSqlAccess } from '../../../sql/access.ts';
import type { Dialect } from '../../../sql/tokens.ts';
import type { Protocol } from '../protocol.ts';
import { SqlWords } from '../../../sql/words.ts';
import { redactSqlExchange } from './sql-redaction.ts';

type SqlMembers = Pick<Protocol, 'family' | 'dialect' | 'classify' | 'isClaim' | 'redact'>;

export const sqlProtocol = (dialect: Dialect): SqlMembers => ({
  family: 'sql',
  dialect,
  classify: (text) => cachedSqlAccess(text, dialect),
  // This runs for every statement on a link, so the first test spares most the tokenizer.
  isClaim: (text) => /LOCKED/i.test(text) && new SqlWords(text, dialect).has('SKIP LOCKED'),
  redact: (exchange) => redactSqlExchange(exchange, dialect),
});
