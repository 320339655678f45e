/**
 * The SQL with which `state.ts` reads PostgreSQL's catalog, installs its triggers and restores
 * rows, so that `dsp explore` can undo what a request wrote. A row's image is the row cast to text,
 * and its ctid is its physical address in the table.
 */
import type { Table } from '../common/store.ts';

export interface PostgresTable extends Table {
  /** `r` is a table or partition, `p` a partitioned table, and `m` a materialized view. */
  readonly kind: 'r' | 'p' | 'm';
  /** The quoted name. */
  readonly name: string;
  /** The quoted names of the writable columns, separated by commas. */
  readonly columns: string | null;
  /** The oids of the table's `NOT VALID` checks, separated by commas. */
  readonly unvalidatedChecks: string | null;
  /** The table may be published, and lacks the replica identity that a delete then needs. */
  readonly refusesDeletes: boolean;
  readonly replicaIdentity: string;
  /** A rule or a trigger of the user's acts on dsp's writes too. */
  readonly reactsToUndo: boolean;
  /** The service's path is unknown, so this lists the table's schema, `public`, and all others. */
  readonly searchPath: string;
}

/** These settings give a row the same text in every session. */
const formats = [
  'search_path = pg_catalog',
  "timezone = 'UTC'",
  "datestyle = 'ISO, MDY'",
  'intervalstyle = postgres',
  'extra_float_digits = 3',
  'bytea_output = hex',
  "lc_monetary = 'C'",
].map((setting) => `SET ${setting}`);

/** Configures dsp's session. The replica role disables foreign keys, rules and user triggers. */
export const session = `${formats.join(';')}; SET session_replication_role = replica;
  SET default_transaction_isolation = 'read committed'; SET default_transaction_read_only = off;
  SET synchronous_commit = off; SET jit = off; SET lock_timeout = '1s';
  SELECT set_config(name, '0', false) FROM pg_settings
  WHERE name ~ '^(statement|transaction|idle_.*session)_timeout$'`;

export const databases = 'SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate';

/**
 * Selects the server's uptime and the folders of its data. Built-in and in-place tablespaces have
 * no absolute path of their own.
 */
export const origin = `SELECT extract(epoch FROM now() - pg_postmaster_start_time())::float8 AS "uptimeSeconds",
  current_setting('data_directory') || ARRAY(SELECT location FROM pg_tablespace,
    pg_tablespace_location(oid) location WHERE location LIKE '/%') AS paths`;

const userSchemas = `(SELECT oid FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$|_dsp$)')`;

// The next fragments are parts of `tables`. In them, `root` is the table in `pg_class` and `col` is
// one of its columns in `pg_attribute`.

/** A JSON object that maps each foreign key column to the id of its target table. */
const references = `SELECT coalesce(json_object_agg(col.attname, foreign_key.confrelid::text), '{}')
  FROM pg_constraint foreign_key
  JOIN pg_attribute col ON col.attrelid = foreign_key.conrelid AND col.attnum = ANY (foreign_key.conkey)
  WHERE foreign_key.conrelid = root.oid AND foreign_key.contype = 'f'`;

const isWritable = "col.attgenerated = ''";
const isInPrimaryKey = 'col.attnum = ANY (primary_key.conkey)';
/** The column's type is a timestamp, or a domain over one. */
const isTimestamp =
  "ARRAY[col.atttypid, col_type.typbasetype]::regtype[] && '{timestamp,timestamptz}'";
/** The column is an identity, or its default comes from a sequence or is random. */
const isGenerated = `col.attidentity <> '' OR
  pg_get_expr(col_default.adbin, col_default.adrelid) ~* '(nextval|random|uuid|ulid|nanoid)[a-z0-9_]*[(]'`;

/** A JSON array of the names of the columns that meet `condition`. */
const columnNamesWhere = (condition: string): string =>
  `coalesce(json_agg(col.attname ORDER BY col.attnum) FILTER (WHERE ${condition}), '[]')`;

/** One row with the table's lists of columns. System columns have a negative `attnum`. */
const columnLists = `SELECT
    string_agg(quote_ident(col.attname), ',') FILTER (WHERE ${isWritable}) AS columns,
    ${columnNamesWhere(isInPrimaryKey)} AS key,
    ${columnNamesWhere(isTimestamp)} AS times,
    ${columnNamesWhere(isGenerated)} AS generated
  FROM pg_attribute col
  JOIN pg_type col_type ON col_type.oid = col.atttypid
  LEFT JOIN pg_attrdef col_default ON col_default.adrelid = col.attrelid AND col_default.adnum = col.attnum
  LEFT JOIN pg_constraint primary_key ON primary_key.conrelid = col.attrelid AND primary_key.contype = 'p'
  WHERE col.attrelid = root.oid AND col.attnum > 0`;

const unvalidatedChecks = `SELECT string_agg(oid::text, ',') FROM pg_constraint
  WHERE conrelid = rel.oid AND contype = 'c' AND NOT convalidated`;

const refusesDeletes = `rel.relreplident <> 'f' AND pg_get_replica_identity_index(rel.oid) IS NULL
  AND EXISTS (SELECT FROM pg_publication WHERE pubdelete)`;

const reactsToUndo = `rel.relhasrules OR EXISTS (SELECT FROM pg_trigger
  WHERE tgrelid = rel.oid AND tgenabled IN ('A', 'R') AND tgname !~ '^~dsp_')`;

const searchPath = `SELECT string_agg(quote_ident(nspname), ','
    ORDER BY oid <> rel.relnamespace, nspname <> 'public')
  FROM pg_namespace WHERE oid IN ${userSchemas}`;

/**
 * Selects the user's tables and materialized views as `PostgresTable`s. A partition takes its path
 * and columns from `root`, its partitioned table. Any other relation is its own `root`.
 */
export const tables = `SELECT rel.oid::text AS id, rel.relkind AS kind, rel.oid::regclass::text AS name,
    ARRAY[current_database(), root_schema.nspname, root.relname]::text[] AS path,
    column_lists.*, (${references}) AS "references",
    (${unvalidatedChecks}) AS "unvalidatedChecks", ${refusesDeletes} AS "refusesDeletes",
    rel.relreplident AS "replicaIdentity", ${reactsToUndo} AS "reactsToUndo",
    (${searchPath}) AS "searchPath"
  FROM pg_class rel
  JOIN pg_class root ON root.oid = coalesce(pg_partition_root(rel.oid), rel.oid)
  JOIN pg_namespace root_schema ON root_schema.oid = root.relnamespace,
  LATERAL (${columnLists}) column_lists
  WHERE rel.relkind IN ('r', 'p', 'm') AND rel.relnamespace IN ${userSchemas}`;

/** The fields of the line that describes `rel`, a table, view, index or sequence in `pg_class`. */
const relationFields = {
  name: 'rel.oid::regclass',
  // A table or materialized view that is dropped and created again has lost its rows, so its new
  // oid must show as a change. Other relations may be recreated with the same definition.
  identity: "CASE WHEN rel.relkind IN ('r', 'm') THEN rel.oid END",
  hasRowSecurity: 'rel.relrowsecurity',
  partitionBounds: 'pg_get_expr(rel.relpartbound, rel.oid)',
  viewDefinition: "CASE rel.relkind WHEN 'v' THEN pg_get_viewdef(rel.oid) END",
  columns: `ARRAY(SELECT (attnum, attname, atttypid, atttypmod, attnotnull) FROM pg_attribute
    WHERE attrelid = rel.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum)`,
  defaults: `ARRAY(SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef
    WHERE adrelid = rel.oid ORDER BY adnum)`,
  constraints: `ARRAY(SELECT pg_get_constraintdef(con.oid) FROM pg_constraint con
    WHERE con.conrelid = rel.oid ORDER BY 1)`,
  policies: 'ARRAY(SELECT polname FROM pg_policy WHERE polrelid = rel.oid ORDER BY 1)',
  triggers: `ARRAY(SELECT (tgname, tgenabled) FROM pg_trigger
    WHERE tgrelid = rel.oid AND NOT tgisinternal ORDER BY 1)`,
};

const tabSeparated = (...fields: string[]): string => `concat_ws(chr(9), ${fields.join(', ')})`;

const relationLines = `SELECT ${tabSeparated(...Object.values(relationFields))} AS line
  FROM pg_class rel WHERE rel.relnamespace IN ${userSchemas}`;
const functionLines = `SELECT ${tabSeparated('oid::regproc', 'md5(prosrc)')}
  FROM pg_proc WHERE pronamespace IN ${userSchemas}`;
const enumLabelLines = `SELECT ${tabSeparated('enumtypid::regtype', 'enumlabel')} FROM pg_enum`;
const namespaceLines = `SELECT oid::regnamespace::text FROM ${userSchemas} user_schema`;

/**
 * Selects one line for each object of the schema. Temporary tables do not change the lines, and
 * neither does the idempotent DDL that services run when they start.
 */
export const schema = [relationLines, functionLines, enumLabelLines, namespaceLines].join(
  ' UNION ALL ',
);

/**
 * A result row of the prepared statement `drain`. Its `kind` says what it reports:
 *
 * - `row`: the row at `ctid` was added or removed. `payload` is its image, and `data` its JSON.
 * - `sequence`: a table was truncated while the sequence `id` had the value `payload`.
 * - `refresh`: the materialized view `id` was refreshed.
 * - `ddl_command_end`, `table_rewrite`: DDL ran, or it rewrote the table `id`.
 * - `databases`: `payload` lists the server's databases. Every drain has this entry.
 * - `full`: the log's file has grown, and should be truncated.
 * - `sender`: the server streams its log, perhaps to a standby.
 */
export interface LogEntry {
  readonly kind:
    | 'row'
    | 'sequence'
    | 'refresh'
    | 'ddl_command_end'
    | 'table_rewrite'
    | 'databases'
    | 'full'
    | 'sender';
  readonly id: string;
  /** For a `row`, how many copies were added (positive) or removed (negative). */
  readonly count: number;
  readonly ctid: string;
  readonly payload: string;
  readonly data: string;
}

/** The options of the trigger functions: they run with dsp's privileges and text formats. */
const definer = `LANGUAGE plpgsql SECURITY DEFINER ${formats.join(' ')}`;

/** The first key of the advisory locks that pause sessions: "dsp" in ASCII. The second is a pid. */
export const pauseLock = 0x64_73_70;

const logEntry = (row: 'OLD' | 'NEW', sign: number): string =>
  `('row', TG_RELID, ${row}::text, to_json(${row}), ${row}.ctid, ${sign})`;

/**
 * Creates the log, the trigger functions, and the prepared statement `drain`, which empties the log
 * and returns its net entries. Their physical order is mostly that of the keys, and quick to sort.
 *
 * TRUNCATE fires no row triggers, so `on_truncate` first deletes the rows, which logs them.
 *
 * `on_write` waits while dsp holds the session's pause lock. It runs when a statement has its
 * snapshot but has locked no row, which is where another request can still overtake it.
 *
 * The service only appends to the log, so serializable transactions get no new conflicts. The log
 * has no sequence, because that would change `lastval()`. JSON cannot serve as the image: it
 * confuses NULL with JSON's null, and loses the bounds of arrays.
 */
export const install = `DROP SCHEMA IF EXISTS _dsp CASCADE; CREATE SCHEMA _dsp;
  CREATE UNLOGGED TABLE _dsp.log (kind text, id oid, image text COLLATE "C", data text COLLATE "C", tuple tid, sign int);
  CREATE UNLOGGED TABLE _dsp.checks (id oid, expression pg_node_tree, CHECK (true));
  CREATE FUNCTION _dsp.on_row() RETURNS trigger ${definer} AS $$BEGIN
    IF TG_OP = 'UPDATE' THEN INSERT INTO _dsp.log VALUES ${logEntry('OLD', -1)}, ${logEntry('NEW', 1)};
    ELSIF TG_OP = 'INSERT' THEN INSERT INTO _dsp.log VALUES ${logEntry('NEW', 1)};
    ELSE INSERT INTO _dsp.log VALUES ${logEntry('OLD', -1)};
    END IF;
    RETURN NULL;
  END$$;
  CREATE FUNCTION _dsp.on_write() RETURNS trigger ${definer} SET lock_timeout = 0 AS $$BEGIN
    PERFORM pg_advisory_lock_shared(${pauseLock}, pg_backend_pid());
    PERFORM pg_advisory_unlock_shared(${pauseLock}, pg_backend_pid());
    RETURN NULL;
  END$$;
  CREATE FUNCTION _dsp.on_truncate() RETURNS trigger ${definer}
  SET session_replication_role = replica AS $$BEGIN
    EXECUTE format('DELETE FROM ONLY %s', TG_RELID::regclass);
    INSERT INTO _dsp.log SELECT 'sequence', objid, coalesce(pg_sequence_last_value(objid), seqstart)
      FROM pg_depend JOIN pg_sequence ON seqrelid = objid
      WHERE refobjid IN (TG_RELID, pg_partition_root(TG_RELID));
    RETURN NULL;
  END$$;
  CREATE FUNCTION _dsp.on_ddl() RETURNS event_trigger ${definer} AS $$BEGIN
    IF TG_TAG = 'REFRESH MATERIALIZED VIEW' THEN
      INSERT INTO _dsp.log SELECT 'refresh', objid FROM pg_event_trigger_ddl_commands();
    ELSIF TG_EVENT = 'table_rewrite' THEN
      INSERT INTO _dsp.log VALUES (TG_EVENT, pg_event_trigger_table_rewrite_oid());
    ELSE
      INSERT INTO _dsp.log VALUES (TG_EVENT);
    END IF;
  END$$;
  PREPARE drain AS WITH taken AS (DELETE FROM _dsp.log RETURNING *)
    SELECT kind, id::text, image AS payload, data, tuple AS ctid, sum(sign)::int AS count FROM taken
      GROUP BY 1, 2, 3, 4, 5 HAVING sum(sign) IS DISTINCT FROM 0
    UNION ALL SELECT 'databases', '', string_agg(datname, ',' ORDER BY datname), '', NULL, 0 FROM (${databases}) d
    UNION ALL SELECT 'full', '', '', '', NULL, 0 WHERE pg_relation_size('_dsp.log') > 500000
    UNION ALL SELECT 'sender', '', '', '', NULL, 0 FROM pg_stat_get_wal_senders()
    ORDER BY ctid`;

/** While this setting is on, the session's writes are not logged. */
const unlogged = 'dsp.unlogged';

/** Creates a table's triggers. Triggers fire in name order, so `~` puts these after the user's. */
export const watch = ({ name }: PostgresTable): string => `
  CREATE TRIGGER "~dsp_row" AFTER INSERT OR UPDATE OR DELETE ON ${name} FOR EACH ROW
    WHEN (current_setting('${unlogged}', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION _dsp.on_row();
  CREATE TRIGGER "~dsp_truncate" BEFORE TRUNCATE ON ${name} EXECUTE FUNCTION _dsp.on_truncate();
  ALTER TABLE ${name} ENABLE ALWAYS TRIGGER "~dsp_row", ENABLE ALWAYS TRIGGER "~dsp_truncate"`;

/** A statement's triggers are those of the table that it names, which may be partitioned. */
export const makePausable = ({ name }: PostgresTable): string =>
  `CREATE TRIGGER "~dsp_write" BEFORE INSERT OR UPDATE OR DELETE ON ${name} EXECUTE FUNCTION _dsp.on_write()`;

/** Creates the event triggers that log DDL. */
export const watchSchema = ['ddl_command_end', 'table_rewrite']
  .map(
    (event) => `CREATE EVENT TRIGGER dsp_${event} ON ${event} EXECUTE FUNCTION _dsp.on_ddl();
      ALTER EVENT TRIGGER dsp_${event} ENABLE ALWAYS`,
  )
  .join(';');

export const literal = (text: string): string => `E'${text.replaceAll(/['\\]/g, '$&$&')}'`;

/** One literal is much quicker to parse than one for each item. */
export const arrayLiteral = (items: readonly string[]): string =>
  literal(`{${items.map((item) => `"${item.replaceAll(/["\\]/g, '\\$&')}"`).join()}}`);

/** Inserts rows from `array`, a SQL expression for an array of images. */
export const insert = ({ name, columns }: PostgresTable, array: string, alias = ''): string =>
  `INSERT INTO ${name} ${alias} ${columns ? `(${columns})` : ''} OVERRIDING SYSTEM VALUE
    SELECT ${columns ?? ''} FROM unnest(${array}::${name}[])`;

/** A result row of `replaceUnlogged`. */
export interface Replaced {
  /** The SHA-256 of the rows' images, each followed by a line break. */
  readonly digest: string;
  /** Their ctids in the same order, separated by spaces. */
  readonly ctids: string;
}

/**
 * Returns the statements that delete and insert rows without the log, whose trigger would take most
 * of the time of a large undo. Each write selects one `Replaced` row as its evidence instead.
 */
export function replaceUnlogged(table: PostgresTable, ctids: string, images: string): string[] {
  const row = '"~dsp"';
  const withEvidence = (write: string, order: string): string => `WITH written AS (${write}
      RETURNING ${row}.ctid AS tuple, (${row}.*)::text AS image)
    SELECT encode(sha256(convert_to(coalesce(string_agg(image || chr(10), '' ${order}), ''), 'UTF8')), 'hex') AS digest,
      coalesce(string_agg(tuple::text, ' ' ${order}), '') AS ctids FROM written`;
  const remove = `DELETE FROM ONLY ${table.name} ${row} WHERE ctid = ANY (${ctids}::tid[])`;
  return [
    `SET LOCAL ${unlogged} = on`,
    withEvidence(remove, 'ORDER BY tuple'),
    withEvidence(insert(table, images, `AS ${row}`), ''),
    `SET LOCAL ${unlogged} = off`,
  ];
}

/**
 * Surrounds the statements that restore a table's rows with what lets them succeed. The catalog is
 * changed back in the same transaction, so no other session sees it, and no DDL is logged.
 *
 * - A check, an index or a domain may call a function whose body relies on the search path.
 * - An old row may break a `NOT VALID` check, so that is replaced with that of `_dsp.checks`.
 * - A published table needs a replica identity for a delete.
 */
export function restoring(table: PostgresTable, statements: readonly string[]): string[] {
  const { id, unvalidatedChecks: checks } = table;
  const before = [`SET LOCAL search_path = ${table.searchPath}`];
  // A scan would compare each row with each ctid to delete.
  before.push('SET LOCAL enable_seqscan = off');
  const after = ['SET LOCAL search_path = pg_catalog', 'SET LOCAL enable_seqscan = on'];
  // Any update of `pg_class` makes the session load the table's definition again.
  const setIdentity = (value: string) =>
    `UPDATE pg_class SET relreplident = ${value} WHERE oid = ${id}`;
  if (checks !== null) {
    before.push(
      `INSERT INTO _dsp.checks SELECT oid, conbin FROM pg_constraint WHERE oid IN (${checks})`,
      `UPDATE pg_constraint SET conbin = (SELECT conbin FROM pg_constraint
        WHERE conrelid = '_dsp.checks'::regclass) WHERE oid IN (${checks})`,
      setIdentity('relreplident'),
    );
    after.push(
      `WITH saved AS (DELETE FROM _dsp.checks RETURNING *)
        UPDATE pg_constraint SET conbin = saved.expression FROM saved WHERE oid = saved.id`,
      setIdentity('relreplident'),
    );
  }
  if (table.refusesDeletes) {
    before.push(setIdentity("'f'"));
    after.push(setIdentity(literal(table.replicaIdentity)));
  }
  return [...before, ...statements, ...after];
}

/**
 * Returns the SQL that restores a materialized view to `content`, an array of images as text, or
 * empty for an unpopulated view. A refresh would not restore a view that was stale at the
 * checkpoint. A view cannot be written, so it becomes a table within the transaction.
 */
export function refill(view: PostgresTable, content: string): string {
  const clear = `REFRESH MATERIALIZED VIEW ${view.name} WITH NO DATA`;
  const become = (kind: string): string => `UPDATE pg_class SET relkind = '${kind}',
    relhasrules = ${kind === 'm'}, relispopulated = true WHERE oid = ${view.id}`;
  return content
    ? [clear, become('r'), insert(view, literal(content)), become('m')].join(';')
    : clear;
}

/** Returns the statement that raises a sequence to `value`, unless it is higher already. */
export const advanceSequence = (id: string, value: string): string =>
  `DO 'BEGIN PERFORM setval(${id}, greatest(${value}, pg_sequence_last_value(${id}))); END'`;

/** Terminates the sessions whose transactions hold write locks and are older than a second. */
export const endLeaked = `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
  WHERE datname = current_database() AND xact_start < now() - interval '1s'
  AND pid IN (SELECT pid FROM pg_locks WHERE locktype = 'relation' AND mode <> 'AccessShareLock')`;

/** The streaming standbys. A logical subscriber is connected to a database, and they are not. */
const standbys = `pg_stat_replication JOIN pg_stat_activity USING (pid)
  WHERE datid IS NULL AND replay_lsn IS NOT NULL`;

export const listStandbys = `SELECT FROM ${standbys}`;

/** With a standby, writes and flushes a record behind all commits, and selects its position. */
export const flushForStandbys = `SET LOCAL synchronous_commit = local;
  SELECT pg_logical_emit_message(true, 'dsp', '')::text AS lsn FROM ${standbys} LIMIT 1`;

export const standbysBehind = (lsn: string): string =>
  `SELECT FROM ${standbys} AND replay_lsn < ${literal(lsn)}`;
