/**
 * The SQL with which `state.ts` reads the catalog of MySQL or MariaDB, installs its triggers, and
 * reads and restores rows.
 *
 * A row's image is a comma-separated list of SQL literals, and its key is the same for its primary
 * key. Strings are written in hexadecimal, so no literal contains a comma.
 */
import type { Row } from '../../model/explore.ts';
import { parseExactly } from '../common/ledger.ts';
import type { Table } from '../common/store.ts';

export type Query = <Result>(text: string) => Promise<Result[]>;

/** `owner` is the column's table, and `role` is `PRI` for a part of the primary key. */
type Column = Readonly<
  Record<'db' | 'owner' | 'name' | 'type' | 'role' | 'extra' | 'engine', string>
> & {
  readonly collation: string | null;
};

/** The `id` is the quoted name of the database and the table. */
export interface MysqlTable extends Table {
  readonly columns: readonly Column[];
  /** The cascading foreign keys of this table. */
  readonly parents: Cascade[];
  /** The cascading foreign keys that refer to this table. */
  readonly children: Cascade[];
}

/** One end of a foreign key with a CASCADE or SET rule. Both ends have the same `index`. */
interface Cascade {
  readonly index: number;
  readonly child: MysqlTable;
  readonly columns: readonly Column[];
}

/** Lets a restored row keep an id of 0 or an invalid date. */
const sqlMode = "sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES'";

/** Configures dsp's session and creates the log. Triggers do nothing while `@dsp_undo` is set. */
export const install = `SET @dsp_undo = 1, ${sqlMode}, time_zone = '+00:00', foreign_key_checks = 0,
    autocommit = 1, sql_safe_updates = 0, lock_wait_timeout = 2, innodb_lock_wait_timeout = 1,
    wait_timeout = 2000000, GLOBAL innodb_flush_log_at_trx_commit = 2, GLOBAL sync_binlog = 0;
  SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED;
  CREATE DATABASE _dsp;
  CREATE TABLE _dsp.log (id bigint unsigned PRIMARY KEY, source int, rowKey text, event char(6)) ENGINE InnoDB`;

const isUserSchema = "NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', '_dsp')";
const quoted = (...names: string[]): string =>
  names.map((name) => `\`${name.replaceAll('`', '``')}\``).join('.');

/** Reads the user's tables with their columns and foreign keys. */
export async function readTables(query: Query): Promise<MysqlTable[]> {
  const allColumns =
    await query<Column>(`SELECT TABLE_SCHEMA db, TABLE_NAME owner, COLUMN_NAME name,
      DATA_TYPE type, COLUMN_KEY role, COLLATION_NAME \`collation\`, ENGINE engine,
      CONCAT(EXTRA, IF(LOWER(COLUMN_DEFAULT) RLIKE '(uuid|rand|nextval)[a-z0-9_]*[(]', ' auto_increment', '')) extra
    FROM information_schema.COLUMNS JOIN information_schema.TABLES USING (TABLE_SCHEMA, TABLE_NAME)
    WHERE TABLE_SCHEMA ${isUserSchema} AND TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED') ORDER BY ORDINAL_POSITION`);
  type ForeignKeyColumn = Record<
    'db' | 'owner' | 'id' | 'name' | 'toDb' | 'toTable' | 'toName' | 'rules',
    string
  >;
  const foreignKeyColumns =
    await query<ForeignKeyColumn>(`SELECT TABLE_SCHEMA db, TABLE_NAME owner, CONSTRAINT_NAME id,
      COLUMN_NAME name, REFERENCED_TABLE_SCHEMA toDb, k.REFERENCED_TABLE_NAME toTable,
      REFERENCED_COLUMN_NAME toName, CONCAT(UPDATE_RULE, DELETE_RULE) rules
    FROM information_schema.KEY_COLUMN_USAGE k JOIN information_schema.REFERENTIAL_CONSTRAINTS
    USING (CONSTRAINT_SCHEMA, TABLE_NAME, CONSTRAINT_NAME) WHERE REFERENCED_COLUMN_NAME IS NOT NULL`);
  const tables = new Map<string, MysqlTable & { references: Record<string, string> }>();
  for (const [id, columns] of Map.groupBy(allColumns, ({ db, owner }) => quoted(db, owner))) {
    // A column with a random or sequence default counts as generated: the query above appends
    // `auto_increment` to its `extra`.
    const columnsMatching = (field: 'role' | 'type' | 'extra', pattern: RegExp): string[] =>
      columns.filter((column) => pattern.test(column[field])).map(({ name }) => name);
    tables.set(id, {
      id,
      columns,
      path: [columns[0]!.db, '', columns[0]!.owner],
      key: columnsMatching('role', /PRI/),
      times: columnsMatching('type', /datetime|timestamp/),
      generated: columnsMatching('extra', /auto_increment/),
      references: {},
      parents: [],
      children: [],
    });
  }
  // Link the tables. Each foreign key is a reference, but only some rules make it a cascade.
  const foreignKeys = Map.groupBy(foreignKeyColumns, ({ db, owner, id }) => quoted(db, owner, id));
  for (const [index, parts] of [...foreignKeys.values()].entries()) {
    const { db, owner, toDb, toTable, rules } = parts[0]!;
    const child = tables.get(quoted(db, owner));
    const parent = tables.get(quoted(toDb, toTable));
    if (!child || !parent) continue;
    for (const { name } of parts) child.references[name] = parent.id;
    if (!/CASCADE|SET/.test(rules)) continue;
    child.parents.push({ index, child, columns: parts.map(({ name }) => columnOf(child, name)) });
    parent.children.push({
      index,
      child,
      columns: parts.map(({ toName }) => columnOf(parent, toName)),
    });
  }
  return [...tables.values()];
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

/**
 * Returns the statements that create a table's logging triggers. `index` is the table's position in
 * the list from `readTables`, and identifies it in the log. An update is logged as `MOVE` if it
 * changes a column that a cascading foreign key refers to.
 */
export function watch(table: MysqlTable, index: number): string[] {
  const referenced = table.children.flatMap(({ columns }) => columns);
  const update = `IF(${imageOf(referenced, 'OLD.')} = ${imageOf(referenced, 'NEW.')}, 'UPDATE', 'MOVE')`;
  const entry = (row: string, event: string): string =>
    `(UUID_SHORT(), ${index}, ${keyOf(table, row)}, ${event})`;
  return Object.entries({
    INSERT: entry('NEW.', "'INSERT'"),
    UPDATE: `${entry('OLD.', update)}, ${entry('NEW.', "'UPDATE'")}`,
    DELETE: entry('OLD.', "'DELETE'"),
  }).map(
    ([
      event,
      values,
    ]) => `CREATE TRIGGER ${quoted(table.path[0], `~dsp_${event}_${index}`)} AFTER ${event}
    ON ${table.id} FOR EACH ROW IF @dsp_undo IS NULL THEN INSERT INTO _dsp.log VALUES ${values}; END IF`,
  );
}

/**
 * Returns a SQL expression that writes a column's value as a literal, alike in every session.
 * Inside a trigger, `row` is the prefix `OLD.` or `NEW.`.
 */
function literalOf({ name, type }: Column, row = ''): string {
  const value = row + quoted(name);
  if (/^(float|double)/.test(type)) return `${value} + 0e0`;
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

const imageOf = (columns: readonly Column[], row = ''): string =>
  joined(columns.map((column) => literalOf(column, row)));

const keyOf = (table: MysqlTable, row = ''): string =>
  imageOf(
    table.key.map((name) => columnOf(table, name)),
    row,
  );

/**
 * A row as `select` returns it. `parents` and `children` have one token for each cascading foreign
 * key, separated by semicolons. A child row and its parent have the same token, also if their
 * values are equal only under the column's collation.
 */
export type StoredRow = Readonly<Record<'rowKey' | 'image' | 'parents' | 'children', string>>;

/** Selects the `StoredRow`s with these keys. The empty key selects all rows. */
export function select(table: MysqlTable, keys: readonly string[]): string {
  // WEIGHT_STRING gives the same bytes for strings that the collation treats as equal.
  const weight = (column: Column): string =>
    column.collation ? `HEX(WEIGHT_STRING(RTRIM(${quoted(column.name)})))` : literalOf(column);
  const tokens = (cascades: readonly Cascade[]): string =>
    joined(
      cascades.map(({ index, columns }) => joined([`${index}`, ...columns.map(weight)])),
      ';',
    );
  return `SELECT ${keyOf(table)} rowKey, ${imageOf(table.columns)} image, ${tokens(table.parents)} parents,
    ${tokens(table.children)} children FROM ${table.id} WHERE ${keys.map((key) => keyCondition(table, key) || 'TRUE').join(' OR ')}`;
}

/** Returns the condition for a primary key, or an empty string for the empty key. */
const keyCondition = (table: MysqlTable, key: string): string =>
  key &&
  key
    .split(',')
    .map((value, i) => `${quoted(table.key[i]!)} = ${value}`)
    .join(' AND ');

/** Extracts the primary key from an image. */
export const keyIn = ({ columns }: MysqlTable, image: string): string =>
  image
    .split(',')
    .filter((_, i) => columns[i]!.role === 'PRI')
    .join();

/** Returns the statement that deletes one row: by its primary key, or else by its whole image. */
export function remove(table: MysqlTable, image: string): string {
  const where =
    keyCondition(table, keyIn(table, image)) || `${imageOf(table.columns)} = "${image}"`;
  return `DELETE FROM ${table.id} WHERE ${where} LIMIT 1`;
}

/**
 * Returns the statement that inserts a row. Generated columns are left out, because they cannot be
 * assigned.
 */
export function insert({ id, columns }: MysqlTable, image: string): string {
  const assignments = image.split(',').map((value, i) => `${quoted(columns[i]!.name)} = ${value}`);
  return `INSERT INTO ${id} SET ${assignments.filter((_, i) => !/VIRTUAL|STORED/.test(columns[i]!.extra)).join()}`;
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
