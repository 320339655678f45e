/** Finds the statements that leave state in their session, whose connection must not be reused. */
import { type Dialect, keywords } from './tokens.ts';
import { statementWords } from './words.ts';

/** `DO` and `CALL` run code that may contain any of the others. */
const verbs = keywords('BEGIN START SET LOCK USE CREATE PREPARE DECLARE DO CALL');
const functionEndings = ['_LOCK (', '_LOCK_SHARED (', 'SET_CONFIG ('];

export const changesSession = (sql: string, dialect: Dialect): boolean =>
  statementWords(sql, dialect).some(
    (words) =>
      verbs.has(words.split(' ', 1)[0]) || functionEndings.some((ending) => words.includes(ending)),
  );
