/** How PostgreSQL writes comments, strings, names and parameters. */
import { type Dialect, quotedByDoubling, quotedWithEscapes, sqlLexer } from './tokens.ts';

export const postgresDialect: Dialect = {
  lexer: sqlLexer({
    lineComment: '--',
    string: `[eE]${quotedWithEscapes("'")}|${quotedByDoubling("'")}`,
    name: quotedByDoubling('"'),
    parameter: '\\$\\d+',
  }),
  nestsComments: true,
  hasDoubleQuotedStrings: false,
};
