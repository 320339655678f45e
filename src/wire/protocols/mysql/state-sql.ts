/**
 * The SQL with which `state.ts` reads the catalog of MySQL or MariaDB, installs its triggers, and
 * reads and restores rows.
 *
 * A row's image lists all its columns as SQL literals, separated by commas. Its key lists only the
 * columns of the primary key. Strings are written in hexadecimal, so no literal contains a comma.
 */
import type { Row } from '../../../core/model/explore.ts';
import { parseExactly } from '../common/ledger.ts';
import type { Table } from '../common/store.ts';

export type Query = <Result>(text: string) => Promise<Result[]>;

interface Column {
  readonly db: string;
  readonly tableName: string;
  readonly name: string;
  readonly type: string;
  /** `PRI` marks a part of the primary key. */
  readonly keyFlag: string;
  /** Attributes such as `auto_increment` and `VIRTUAL GENERATED`. */
  readonly extra: string;
  /** Whether the default is a random value or comes from a sequence. */
  readonly hasGeneratedDefault: 'YES' | 'NO';
  readonly collation: string | null;
  /** The storage engine of the table. */
  readonly engine: string;
}

/** The `id` is the quoted name of the database and the table. */
export interface MysqlTable extends Table {
  readonly columns: readonly Column[];
  /** The cascading foreign keys of this table. */
  readonly cascadesFromParents: CascadeEnd[];
  /** The cascading foreign keys that refer to this table, each with the table that declares it. */
  readonly cascadesToChildren: (CascadeEnd & { readonly child: MysqlTable })[];
}

/** One table's columns in a foreign key with a CASCADE or SET rule. */
interface CascadeEnd {
  /** Identifies the foreign key, so both of its ends have the same number. */
  readonly foreignKeyIndex: number;
  readonly columns: readonly Column[];
}

/** The prefix of a column's name: a version of the row in a trigger, and empty in a query. */
type Qualifier = 'OLD.' | 'NEW.' | '';

/** The key that stands for a whole table. All rows of a table without a primary key have it. */
export const allRows = '';

/** Lets a restored row keep an id of 0 or an invalid date. */
const sqlMode = "sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES'";

/** Configures dsp's session and creates the log. Triggers do nothing while `@dsp_undo` is set. */
export const install = `SET @dsp_undo = 1, ${sqlMode}, time_zone = '+00:00', foreign_key_checks = 0,
    autocommit = 1, sql_safe_updates = 0, lock_wait_timeout = 2, innodb_lock_wait_timeout = 1,
    wait_timeout = 2000000, GLOBAL innodb_flush_log_at_trx_commit = 2, GLOBAL sync_binlog = 0;
  SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED;
  CREATE DATABASE IF NOT EXISTS _dsp;
  CREATE TABLE IF NOT EXISTS _dsp.log (id bigint unsigned PRIMARY KEY, source int, rowKey text, event char(6)) ENGINE InnoDB`;

const isUserSchema = "NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', '_dsp')";
const quoted = (...names: string[]): string =>
  names.map((name) => `\`${name.replaceAll('`', '``')}\``).join('.');

const selectColumns = `SELECT TABLE_SCHEMA db, TABLE_NAME tableName, COLUMN_NAME name,
    DATA_TYPE type, COLUMN_KEY keyFlag, COLLATION_NAME \`collation\`, ENGINE engine, EXTRA extra,
    IF(LOWER(COLUMN_DEFAULT) RLIKE '(uuid|rand|nextval)[a-z0-9_]*[(]', 'YES', 'NO') hasGeneratedDefault
  FROM information_schema.COLUMNS JOIN information_schema.TABLES USING (TABLE_SCHEMA, TABLE_NAME)
  WHERE TABLE_SCHEMA ${isUserSchema} AND TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED') ORDER BY ORDINAL_POSITION`;

type ForeignKeyColumn = Record<
  'db' | 'tableName' | 'constraintName' | 'name' | 'toDb' | 'toTable' | 'toName' | 'rules',
  string
>;

const selectForeignKeyColumns = `SELECT TABLE_SCHEMA db, TABLE_NAME tableName, CONSTRAINT_NAME constraintName,
    COLUMN_NAME name, REFERENCED_TABLE_SCHEMA toDb, k.REFERENCED_TABLE_NAME toTable,
    REFERENCED_COLUMN_NAME toName, CONCAT(UPDATE_RULE, DELETE_RULE) rules
  FROM information_schema.KEY_COLUMN_USAGE k JOIN information_schema.REFERENTIAL_CONSTRAINTS
  USING (CONSTRAINT_SCHEMA, TABLE_NAME, CONSTRAINT_NAME) WHERE REFERENCED_COLUMN_NAME IS NOT NULL`;

/** A table whose foreign keys can still be added. */
type LinkableTable = MysqlTable & { references: Record<string, string> };

/** Reads the user's tables with their columns and foreign keys. */
export async function readTables(query: Query): Promise<MysqlTable[]> {
  const allColumns = await query<Column>(selectColumns);
  const foreignKeyColumns = await query<ForeignKeyColumn>(selectForeignKeyColumns);
  const tables = new Map<string, LinkableTable>();
  for (const [id, columns] of Map.groupBy(allColumns, ({ db, tableName }) => quoted(db, tableName)))
    tables.set(id, createTable(id, columns));
  linkTables(tables, foreignKeyColumns);
  return [...tables.values()];
}

function createTable(id: string, columns: readonly Column[]): LinkableTable {
  const namesWhere = (isWanted: (column: Column) => boolean): string[] =>
    columns.filter((column) => isWanted(column)).map(({ name }) => name);
  return {
    id,
    columns,
    path: [columns[0]!.db, '', columns[0]!.tableName],
    key: namesWhere(({ keyFlag }) => keyFlag === 'PRI'),
    times: namesWhere(({ type }) => /datetime|timestamp/.test(type)),
    generated: namesWhere(
      ({ extra, hasGeneratedDefault }) =>
        /auto_increment/.test(extra) || hasGeneratedDefault === 'YES',
    ),
    references: {},
    cascadesFromParents: [],
    cascadesToChildren: [],
  };
}

/** Adds each foreign key to its tables as a reference and, if its rules cascade, as a cascade. */
function linkTables(
  tables: ReadonlyMap<string, LinkableTable>,
  foreignKeyColumns: readonly ForeignKeyColumn[],
): void {
  const foreignKeys = Map.groupBy(foreignKeyColumns, ({ db, tableName, constraintName }) =>
    quoted(db, tableName, constraintName),
  );
  for (const [foreignKeyIndex, parts] of [...foreignKeys.values()].entries()) {
    const { db, tableName, toDb, toTable, rules } = parts[0]!;
    const child = tables.get(quoted(db, tableName));
    const parent = tables.get(quoted(toDb, toTable));
    if (!child || !parent) continue;
    for (const { name } of parts) child.references[name] = parent.id;
    if (!/CASCADE|SET/.test(rules)) continue;
    const childColumns = parts.map(({ name }) => columnOf(child, name));
    const parentColumns = parts.map(({ toName }) => columnOf(parent, toName));
    child.cascadesFromParents.push({ foreignKeyIndex, columns: childColumns });
    parent.cascadesToChildren.push({ foreignKeyIndex, child, columns: parentColumns });
  }
}

const columnOf = ({ columns }: MysqlTable, wanted: string): Column =>
  columns.find(({ name }) => name.toLowerCase() === wanted.toLowerCase())!;

/** Lists the objects of the schema, so that a change can be detected. */
export const schema = [
  ['COLUMNS', 'TABLE_SCHEMA', 'TABLE_NAME, COLUMN_NAME, COLUMN_TYPE, IS_NULLABLE, COLUMN_DEFAULT'],
  ['STATISTICS', 'TABLE_SCHEMA', 'TABLE_NAME, INDEX_NAME, COLUMN_NAME'],
  ['TABLE_CONSTRAINTS', 'TABLE_SCHEMA', 'TABLE_NAME, CONSTRAINT_NAME'],
  ['TRIGGERS', 'TRIGGER_SCHEMA', 'EVENT_OBJECT_TABLE, TRIGGER_NAME'],
  ['ROUTINES', 'ROUTINE_SCHEMA', 'ROUTINE_NAME, ROUTINE_DEFINITION'],
  ['SCHEMATA', 'SCHEMA_NAME', 'SCHEMA_NAME name'],
]
  .map(
    ([view, db, fields]) =>
      `SELECT ${fields}, ${db} FROM information_schema.${view} WHERE ${db} ${isUserSchema}`,
  )
  .join(';');

/**
 * Recreates the user's triggers with a condition, so that they do not fire while dsp restores rows.
 * MySQL cannot disable a trigger.
 */
export async function guardTriggers(query: Query): Promise<void> {
  const guard = 'IF @dsp_undo IS NULL THEN';
  const triggers = await query<Record<'db' | 'name' | 'body', string>>(`SELECT TRIGGER_SCHEMA db,
    TRIGGER_NAME name, ACTION_STATEMENT body FROM information_schema.TRIGGERS
    WHERE TRIGGER_SCHEMA ${isUserSchema} AND TRIGGER_NAME NOT LIKE '~dsp%' ORDER BY ACTION_ORDER`);
  if (triggers.every(({ body }) => body.includes(guard))) return;
  for (const { db, name, body } of triggers) {
    const definition = (
      await query<Record<string, string>>(`SHOW CREATE TRIGGER ${quoted(db, name)}`)
    )[0]!;
    const original = definition['SQL Original Statement']!;
    const guarded = original.replace(
      /(\bFOR\s+EACH\s+ROW\b)(.*?)[\s;]*$/is,
      `$1 ${guard} $2\n; END IF`,
    );
    await query(`USE ${quoted(db)}; DROP TRIGGER ${quoted(name)};
      SET sql_mode = '${definition['sql_mode']}'; ${body.includes(guard) ? original : guarded}; SET ${sqlMode}`);
  }
}

/** The name of the user lock with which dsp pauses a session, given as a SQL expression. */
export const pauseLockOf = (session: string): string => `CONCAT('dsp_pause_', ${session})`;

const ownPauseLock = pauseLockOf('CONNECTION_ID()');
/** MySQL has only row triggers, so a paused statement has already locked its first row. */
const waitIfPaused = `IF IS_USED_LOCK(${ownPauseLock}) IS NOT NULL THEN
  DO GET_LOCK(${ownPauseLock}, 60); DO RELEASE_LOCK(${ownPauseLock}); END IF`;

/** Returns the statements that remove the triggers and log entries of an earlier store. */
export async function uninstallStatements(query: Query): Promise<string[]> {
  const triggers = await query<Record<'db' | 'name', string>>(`SELECT TRIGGER_SCHEMA db,
    TRIGGER_NAME name FROM information_schema.TRIGGERS WHERE TRIGGER_NAME LIKE '~dsp%'`);
  return [
    ...triggers.map(({ db, name }) => `DROP TRIGGER ${quoted(db, name)}`),
    'DELETE FROM _dsp.log',
  ];
}

/**
 * Returns the statements that create a table's logging triggers. `index` is the table's position in
 * the list from `readTables`, and identifies it in the log. An update is logged as `MOVE` if it
 * changes a column that a cascading foreign key refers to.
 */
export function watch(table: MysqlTable, index: number): string[] {
  const referenced = table.cascadesToChildren.flatMap(({ columns }) => columns);
  const keepsReferenced = `${imageOf(referenced, 'OLD.')} = ${imageOf(referenced, 'NEW.')}`;
  const updateOrMove = `IF(${keepsReferenced}, 'UPDATE', 'MOVE')`;
  const logEntry = (qualifier: Qualifier, event: string): string =>
    `(UUID_SHORT(), ${index}, ${keyOf(table, qualifier)}, ${event})`;
  const trigger = (event: string, logEntries: string): string =>
    `CREATE TRIGGER ${quoted(table.path[0], `~dsp_${event}_${index}`)} AFTER ${event}
    ON ${table.id} FOR EACH ROW IF @dsp_undo IS NULL THEN INSERT INTO _dsp.log VALUES ${logEntries};
    ${waitIfPaused}; END IF`;
  return [
    trigger('INSERT', logEntry('NEW.', "'INSERT'")),
    trigger('UPDATE', `${logEntry('OLD.', updateOrMove)}, ${logEntry('NEW.', "'UPDATE'")}`),
    trigger('DELETE', logEntry('OLD.', "'DELETE'")),
  ];
}

/** Returns a SQL expression that writes a column's value as a literal, alike in every session. */
function literalOf({ name, type }: Column, qualifier: Qualifier = ''): string {
  const value = qualifier + quoted(name);
  // A FLOAT is printed rounded. Adding 0e0 makes it a DOUBLE, which is printed with all digits.
  if (/^(float|double)/.test(type)) return `${value} + 0e0`;
  // Adding 0 gives a plain number: a BIT would be printed as bytes, and ZEROFILL would pad it.
  if (/^((tiny|small|medium|big)?int|decimal|bit|year)$/.test(type)) return `${value} + 0`;
  if (/binary|blob|geom|point|linestring|polygon|vector/.test(type))
    return `CONCAT('X''', HEX(${value}), '''')`;
  // A TIMESTAMP is shown in the session's time zone, so it is converted to UTC.
  const utc = `IF(${value} = 0, '0000-00-00', TIMESTAMP '1970-01-01 00:00:00' + INTERVAL UNIX_TIMESTAMP(${value}) SECOND)`;
  return `CONCAT('_utf8mb4 X''', HEX(CONVERT(${type === 'timestamp' ? utc : value} USING utf8mb4)), '''')`;
}

/** Returns a SQL expression that joins the values of these expressions, with `NULL` for a null. */
const joined = (parts: readonly string[], separator = ','): string =>
  parts.length === 0
    ? "''"
    : `CONCAT_WS('${separator}', ${parts.map((part) => `IFNULL(CONCAT(${part}), 'NULL')`).join()})`;

const imageOf = (columns: readonly Column[], qualifier: Qualifier = ''): string =>
  joined(columns.map((column) => literalOf(column, qualifier)));

const keyOf = (table: MysqlTable, qualifier: Qualifier = ''): string =>
  imageOf(
    table.key.map((name) => columnOf(table, name)),
    qualifier,
  );

/**
 * A row as `select` returns it. A token is a string made of a cascading foreign key's index and the
 * row's values in it. A child row and its parent have the same token, also if their values are
 * equal only under the column's collation.
 */
export interface StoredRow {
  readonly rowKey: string;
  readonly image: string;
  /** One token for each of the table's `cascadesFromParents`, separated by semicolons. */
  readonly parentTokens: string;
  /** One token for each of the table's `cascadesToChildren`, in order, separated likewise. */
  readonly childTokens: string;
}

/** Returns the tokens that a row shares with the rows that it refers to. */
export const parentTokensOf = (row: StoredRow): string[] =>
  row.parentTokens.split(';').filter(Boolean);

/** Returns each table that a row cascades to, with the token that its child rows have there. */
export function childLinksOf(
  table: MysqlTable,
  row: StoredRow,
): { child: MysqlTable; token: string }[] {
  const tokens = row.childTokens.split(';');
  return table.cascadesToChildren.map(({ child }, i) => ({ child, token: tokens[i]! }));
}

/** Selects the `StoredRow`s with these keys, of which one may be `allRows`. */
export function select(table: MysqlTable, keys: readonly string[]): string {
  // WEIGHT_STRING gives the same bytes for strings that the collation treats as equal.
  const weight = (column: Column): string =>
    column.collation ? `HEX(WEIGHT_STRING(RTRIM(${quoted(column.name)})))` : literalOf(column);
  const token = ({ foreignKeyIndex, columns }: CascadeEnd): string =>
    joined([`${foreignKeyIndex}`, ...columns.map(weight)]);
  const parentTokens = joined(table.cascadesFromParents.map(token), ';');
  const childTokens = joined(table.cascadesToChildren.map(token), ';');
  const conditions = keys.map((key) => (key === allRows ? 'TRUE' : keyCondition(table, key)));
  return `SELECT ${keyOf(table)} rowKey, ${imageOf(table.columns)} image, ${parentTokens} parentTokens,
    ${childTokens} childTokens FROM ${table.id} WHERE ${conditions.join(' OR ')}`;
}

/** Returns the SQL condition that matches the row with this primary key. */
const keyCondition = (table: MysqlTable, key: string): string =>
  key
    .split(',')
    .map((value, i) => `${quoted(table.key[i]!)} = ${value}`)
    .join(' AND ');

/** Extracts the primary key from an image. */
export const keyIn = ({ columns }: MysqlTable, image: string): string =>
  image
    .split(',')
    .filter((_, i) => columns[i]!.keyFlag === 'PRI')
    .join();

/** Returns the statements that delete rows: by their primary keys, or else by their images. */
export function remove(table: MysqlTable, images: readonly string[]): string[] {
  if (table.key.length === 0)
    return images.map(
      (image) => `DELETE FROM ${table.id} WHERE ${imageOf(table.columns)} = "${image}" LIMIT 1`,
    );
  const conditions = images.map((image) => keyCondition(table, keyIn(table, image)));
  return joinedIfMany(conditions).map((condition) => `DELETE FROM ${table.id} WHERE ${condition}`);
}

/** Deletes entries of the log without a scan, which would wait for those of open transactions. */
export const removeFromLog = (ids: readonly string[]): string[] =>
  joinedIfMany(ids.map((id) => `id = ${id}`)).map(
    (condition) => `DELETE _dsp.log FROM _dsp.log FORCE INDEX (PRIMARY) WHERE ${condition}`,
  );

/** From this many rows on, one statement deletes several. A small table would be scanned. */
const jointDeletesMin = 200;

const joinedIfMany = (conditions: readonly string[]): readonly string[] =>
  conditions.length < jointDeletesMin
    ? conditions
    : inChunks(conditions).map((chunk) => chunk.join(' OR '));

/**
 * Returns the statements that insert rows. Computed columns are left out, because they cannot be
 * assigned.
 */
export function insert({ id, columns }: MysqlTable, images: readonly string[]): string[] {
  const isAssigned = columns.map(({ extra }) => !/VIRTUAL|STORED/.test(extra));
  const assigned = (values: readonly string[]) =>
    `(${values.filter((_, i) => isAssigned[i]).join()})`;
  const names = assigned(columns.map(({ name }) => quoted(name)));
  const rows = images.map((image) => assigned(image.split(',')));
  return inChunks(rows).map((chunk) => `INSERT INTO ${id} ${names} VALUES ${chunk.join()}`);
}

/** Keeps a batch of statements far below the smallest default of `max_allowed_packet`, 4 MB. */
const chunkLengthMax = 10_000;

function inChunks(parts: readonly string[]): string[][] {
  const chunks: string[][] = [];
  let length = Infinity;
  for (const part of parts) {
    if (length + part.length > chunkLengthMax) {
      chunks.push([]);
      length = 0;
    }
    chunks.at(-1)!.push(part);
    length += part.length;
  }
  return chunks;
}

export const rowOf = ({ columns }: MysqlTable, image: string): Row =>
  Object.fromEntries(
    image.split(',').map((literal, i) => [columns[i]!.name, valueOf(literal, columns[i]!)]),
  );

/**
 * Decodes a literal from `literalOf`: a number or NULL, `X'…'` for bytes, or `_utf8mb4 X'…'` for
 * text. `parseExactly` parses JSON without rounding large numbers.
 */
function valueOf(literal: string, { type, collation }: Column): unknown {
  const [prefix, hex] = literal.split("'");
  if (hex === undefined) return parseExactly(literal.toLowerCase());
  if (prefix === 'X') return `0x${hex}`;
  const text = Buffer.from(hex, 'hex').toString();
  try {
    // MariaDB's JSON is an alias of this text type.
    return type === 'json' || (type === 'longtext' && collation === 'utf8mb4_bin')
      ? parseExactly(text)
      : text;
  } catch {
    return text;
  }
}
