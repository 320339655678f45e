/**
 * The messages in which databases and their drivers quote values. The wording is that of
 * PostgreSQL 15, MariaDB 10.11, SQLite 3 and Redis 7 in English.
 *
 * The patterns may use the groups `quote`, `columns`, `key` and `table`. In `end`, `%q` is the
 * quote exactly as `start` has matched it, which shows how often the message has been escaped.
 */

export interface MessageForm {
  /** The pattern for the text before the values. */
  readonly start: string;
  /** The pattern for the text after the values. By default they reach to the end of the line. */
  readonly end?: string;
  /** Matches the text between two values. Absent if the message quotes only one. */
  readonly separator?: RegExp;
  /** Whether `end` also occurs between the values, so that only its last match counts. */
  readonly isEndRepeated?: true;
  /** Whether the values are escaped literals of JSON or JavaScript, which need no `end`. */
  readonly isLiteralList?: true;
  /** For SQL: the `rows` of an `INSERT`, or an `excerpt` that may be cut anywhere. */
  readonly sql?: 'rows' | 'excerpt';
}

/** A quote character, plain or escaped for JSON, JSON in JSON, a string literal, HTML or .NET. */
const double = String.raw`(?:\\{0,7}"|&quot;|&#34;|\\{1,4}u0022)`;
const single = String.raw`(?:(?:\\{4}|\\{1,2})?'|&#0?39;|&#x27;|\\{1,4}u0027)`;
export const anyQuote = `(?:${double}|${single}|\x60)`;

const inDouble = `(?<quote>${double})`;
const inSingle = `(?<quote>${single})`;
const columnList = String.raw`\((?<columns>[^=\n]{1,500}?)\)`;
const qualifiedColumn = String.raw`(?<columns>[^\s,]{1,200}) at row`;
/** Leads up to the next quoted parameter in `$1 = NULL, $2 = 'x'`, skipping the nulls. */
const nextParameter = String.raw`(?:\$\d+ = NULL, ){0,1000}\$\d+ = `;

const separatedBy = (...patterns: string[]): RegExp => new RegExp(`(${patterns.join('|')})`);
const comma = separatedBy(', ');
const listItems = separatedBy(
  String.raw`${anyQuote}?,(?: {0,8}${anyQuote}| ?)`,
  String.raw`^[ (]{0,8}${anyQuote}?`,
  String.raw`${anyQuote}[ ,)]{0,8}$`,
);
/** A closing bracket, unless it belongs to a placeholder. */
const listEnd = String.raw`(?<!\[secret-\d{1,9})\]`;

const postgresql: readonly MessageForm[] = [
  {
    // The message names the columns for a partition key, or if the user may not read them all.
    start: String.raw`[Ff]ailing row contains (?:${columnList} = )?\(`,
    end: String.raw`\)\.`,
    separator: comma,
  },
  {
    start: String.raw`(?:Key|existing key) ${columnList}=\(`,
    end: String.raw`\)(?: already exists| is (?:not present|still referenced|duplicated)| conflicts with|\.)`,
    separator: comma,
  },
  {
    start: String.raw`(?:invalid input (?:syntax|value) for [\w .]{1,100}|malformed \w{1,10} literal|field value out of range|syntax error in ts\w{5,6}): ${inDouble}`,
    end: '%q',
  },
  {
    start: String.raw`value ${inDouble}(?=-?\d{1,100}(?:\\{0,7}"|&\w{4};) is out of range)`,
    end: '%q',
  },
  {
    start: String.raw`Token ${inDouble}(?=.{0,500}? is invalid\.)`,
    end: String.raw`%q is invalid\.`,
  },
  { start: String.raw`Expected [^\n]{1,40}?, but found ${inDouble}`, end: String.raw`%q\.` },
  { start: String.raw`JSON data, line \d+: ` },
  { start: String.raw`at or near ${inDouble}(?=[eE]?${single})`, end: '%q' },
  { start: String.raw`LINE \d+: `, sql: 'excerpt' },
  {
    start: String.raw`COPY (?<table>\S{1,100}), line \d+(?:, column (?<columns>[^:\n]{1,100}))?: ${inDouble}`,
    end: '%q',
    separator: separatedBy(String.raw`[\t,]|(?<!\\)\\t`),
  },
  {
    start: `[Pp]arameters?:? ${nextParameter}${inSingle}`,
    end: String.raw`(?<!\$\d{1,5} = )%q(?!, ${nextParameter}%q)`,
    isEndRepeated: true,
    separator: separatedBy(`${single}, ${nextParameter}${single}`),
  },
  {
    // With a list of columns, the statement itself shows which values are secret.
    start: String.raw`(?:STATEMENT:  |statement: )(?:INSERT INTO|insert into) [^\s(]{1,200}\s{1,20}(?:VALUES|values) ?`,
    sql: 'rows',
  },
];

const mysql: readonly MessageForm[] = [
  {
    // The key's name need not mention all its columns, so it cannot show that a value is harmless.
    start: `Duplicate entry ${inSingle}`,
    end: String.raw`%q for key(?: %q(?<key>[\w.$-]{1,200}))?`,
  },
  {
    start: String.raw`[Ii]ncorrect \w{1,20} value: ${inSingle}`,
    end: `%q(?: for column ${qualifiedColumn})?`,
  },
  { start: `syntax to use near ${inSingle}`, end: '%q at line', sql: 'excerpt' },
];

/** SQLite's constraint errors are not listed, because they name columns but quote no values. */
const sqlite: readonly MessageForm[] = [
  { start: `near ${inDouble}(?=${single})`, end: '%q: syntax error' },
  { start: `unrecognized token: ${inDouble}`, end: '%q' },
];

const redis: readonly MessageForm[] = [
  {
    start: `with args beginning with: (?<quote>${single}|\x60)`,
    end: '%q',
    isEndRepeated: true,
    separator: separatedBy(`${single} ${single}|\x60, \x60`),
  },
  { start: `ACL SETUSER modifier ${inSingle}`, end: '%q: ' },
];

/** Parameters in the errors of TypeORM, Sequelize, SQLAlchemy, Drizzle and ioredis. */
const drivers: readonly MessageForm[] = [
  {
    start: String.raw`(?:-- PARAMETERS|  parameters): \[(?!secret-)|\[parameters: `,
    end: listEnd,
    separator: listItems,
  },
  { start: String.raw`params: (?<=(?:^|\n|\\n)params: )(?![[{])`, separator: separatedBy(',') },
  { start: String.raw`",(?<quote>")parameters":\[`, isLiteralList: true },
  {
    start: String.raw`command"?: ?\{\s{0,20}"?name"?: ?(?<quote>["'])\w{1,30}["'],\s{0,20}"?args"?: ?\[`,
    isLiteralList: true,
  },
];

export const messageForms: readonly MessageForm[] = [
  ...postgresql,
  ...mysql,
  ...sqlite,
  ...redis,
  ...drivers,
];
