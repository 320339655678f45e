/** How MySQL and MariaDB write comments, strings, names and parameters. */
import { type Dialect, quotedByDoubling, quotedWithEscapes, sqlLexer } from './tokens.ts';

export const mysqlDialect: Dialect = {
  lexer: sqlLexer({
    lineComment: '--\\s|#',
    string: `${quotedWithEscapes("'")}|${quotedWithEscapes('"')}`,
    name: quotedByDoubling('`'),
    parameter: '\\?',
  }),
  nestsComments: false,
  hasDoubleQuotedStrings: true,
};
