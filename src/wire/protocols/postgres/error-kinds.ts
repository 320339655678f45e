/** What the errors of PostgreSQL say about the server's health. */
import type { ErrorKinds } from '../protocol.ts';

// https://www.postgresql.org/docs/current/errcodes-appendix.html
export const postgresErrorKinds: ErrorKinds = [
  [/^(23505|42P0[467]|42701|42710|42723):/, 'conflict'],
  [/^(22|23|42)\w{3}:|^skipped after/, 'served'],
  [/^(08|53|57|58|XX)\w{3}:|^25006:/, 'refused'],
];
