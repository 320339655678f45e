/**
 * The SQL with which `state.ts` reads PostgreSQL's catalog, installs its triggers and restores
 * rows. A row's image is the row cast to text.
 */
import type { Table } from '../common/store.ts';

export interface PostgresTable extends Table {
  /** `r` is a table or partition, `p` a partitioned table, and `m` a materialized view. */
  readonly kind: 'r' | 'p' | 'm';
  /** The quoted name. */
  readonly name: string;
  /** The quoted names of the writable columns, separated by commas. */
  readonly columns: string | null;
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

/** Selects the `Origin`. Built-in and in-place tablespaces have no absolute path of their own. */
export const origin = `SELECT extract(epoch FROM now() - pg_postmaster_start_time())::float8 AS "uptimeSeconds",
  current_setting('data_directory') || ARRAY(SELECT location FROM pg_tablespace,
    pg_tablespace_location(oid) location WHERE location LIKE '/%') AS paths`;

const userSchemas = `(SELECT oid FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$|_dsp$)')`;

/** Selects the user's tables and materialized views as `PostgresTable`s. */
export const tables = `SELECT c.oid::text AS id, c.relkind AS kind, c.oid::regclass::text AS name,
    ARRAY[current_database(), nspname, root.relname]::text[] AS path, shape.*,
    (SELECT coalesce(json_object_agg(attname, confrelid::text), '{}') FROM pg_constraint
      JOIN pg_attribute ON attrelid = conrelid AND attnum = ANY (conkey)
      WHERE conrelid = root.oid AND contype = 'f') AS "references"
  FROM pg_class c JOIN pg_class root ON root.oid = coalesce(pg_partition_root(c.oid), c.oid)
  JOIN pg_namespace n ON n.oid = root.relnamespace,
  LATERAL (SELECT string_agg(quote_ident(attname), ',') FILTER (WHERE attgenerated = '') AS columns,
      coalesce(json_agg(attname ORDER BY attnum) FILTER (WHERE attnum = ANY (conkey)), '[]') AS key,
      coalesce(json_agg(attname ORDER BY attnum) FILTER (WHERE
        ARRAY[atttypid, typbasetype]::regtype[] && '{timestamp,timestamptz}'), '[]') AS times,
      coalesce(json_agg(attname ORDER BY attnum) FILTER (WHERE attidentity <> '' OR
        pg_get_expr(adbin, adrelid) ~* '(nextval|random|uuid|ulid|nanoid)[a-z0-9_]*[(]'), '[]') AS generated
    FROM pg_attribute JOIN pg_type t ON t.oid = atttypid
    LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
    LEFT JOIN pg_constraint ON conrelid = attrelid AND contype = 'p'
    WHERE attrelid = root.oid AND attnum > 0) shape
  WHERE c.relkind IN ('r', 'p', 'm') AND c.relnamespace IN ${userSchemas}`;

/**
 * Selects one line for each object of the schema. Temporary tables do not change the lines, and
 * neither does the idempotent DDL that services run when they start.
 */
export const schema = `SELECT concat_ws(chr(9), c.oid::regclass, CASE WHEN relkind IN ('r', 'm') THEN c.oid END,
    relrowsecurity, pg_get_expr(relpartbound, c.oid), CASE relkind WHEN 'v' THEN pg_get_viewdef(c.oid) END,
    ARRAY(SELECT (attnum, attname, atttypid, atttypmod, attnotnull) FROM pg_attribute
      WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum),
    ARRAY(SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = c.oid ORDER BY adnum),
    ARRAY(SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = c.oid ORDER BY 1),
    ARRAY(SELECT polname FROM pg_policy WHERE polrelid = c.oid ORDER BY 1),
    ARRAY(SELECT (tgname, tgenabled) FROM pg_trigger WHERE tgrelid = c.oid AND NOT tgisinternal ORDER BY 1)
  ) AS line FROM pg_class c WHERE relnamespace IN ${userSchemas}
  UNION ALL SELECT concat_ws(chr(9), oid::regproc, md5(prosrc)) FROM pg_proc WHERE pronamespace IN ${userSchemas}
  UNION ALL SELECT concat_ws(chr(9), enumtypid::regtype, enumlabel) FROM pg_enum
  UNION ALL SELECT oid::regnamespace::text FROM ${userSchemas} n`;

/**
 * A result row of the prepared statement `drain`. Its `kind` says what it reports:
 *
 * - `row`: the row with this `image` and `ctid` was added or removed. `data` is its JSON.
 * - `sequence`: a table was truncated while the sequence `id` had the value `image`.
 * - `refresh`: the materialized view `id` was refreshed.
 * - `ddl_command_end`, `table_rewrite`: DDL ran, or it rewrote the table `id`.
 * - `databases`: `image` lists the server's databases. Every drain has this entry.
 * - `full`: the log's file has grown, and should be truncated.
 */
export interface LogEntry {
  readonly kind:
    | 'row'
    | 'sequence'
    | 'refresh'
    | 'ddl_command_end'
    | 'table_rewrite'
    | 'databases'
    | 'full';
  readonly id: string;
  readonly count: number;
  readonly ctid: string;
  readonly image: string;
  readonly data: string;
}

const definer = `LANGUAGE plpgsql SECURITY DEFINER ${formats.join(' ')}`;

/**
 * Creates the log, the trigger functions, and the prepared statement `drain`, which empties the log
 * and returns its net entries.
 *
 * The service only appends to the log, so serializable transactions get no new conflicts. The log
 * has no sequence, because that would change `lastval()`. JSON cannot serve as the image: it
 * confuses NULL with JSON's null, and loses the bounds of arrays.
 */
export const install = `CREATE SCHEMA _dsp;
  CREATE UNLOGGED TABLE _dsp.log (kind text, id oid, image text COLLATE "C", data text COLLATE "C", tuple tid, sign int);
  CREATE FUNCTION _dsp.on_row() RETURNS trigger ${definer} AS $$BEGIN
    IF TG_OP <> 'INSERT' THEN
      INSERT INTO _dsp.log VALUES ('row', TG_RELID, OLD::text, to_json(OLD), OLD.ctid, -1);
    END IF;
    IF TG_OP <> 'DELETE' THEN
      INSERT INTO _dsp.log VALUES ('row', TG_RELID, NEW::text, to_json(NEW), NEW.ctid, 1);
    END IF;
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
    SELECT kind, id::text, image, data, tuple AS ctid, sum(sign)::int AS count FROM taken
      GROUP BY 1, 2, 3, 4, 5 HAVING sum(sign) IS DISTINCT FROM 0
    UNION ALL SELECT 'databases', '', string_agg(datname, ',' ORDER BY datname), '', NULL, 0 FROM (${databases}) d
    UNION ALL SELECT 'full', '', '', '', NULL, 0 WHERE pg_relation_size('_dsp.log') > 500000`;

/** Creates a table's triggers. Triggers fire in name order, so `~` puts these after the user's. */
export const watch = ({ name }: PostgresTable): string => `
  CREATE TRIGGER "~dsp_row" AFTER INSERT OR UPDATE OR DELETE ON ${name} FOR EACH ROW EXECUTE FUNCTION _dsp.on_row();
  CREATE TRIGGER "~dsp_truncate" BEFORE TRUNCATE ON ${name} EXECUTE FUNCTION _dsp.on_truncate();
  ALTER TABLE ${name} ENABLE ALWAYS TRIGGER "~dsp_row", ENABLE ALWAYS TRIGGER "~dsp_truncate"`;

/** Creates the event triggers that log DDL. */
export const watchSchema = ['ddl_command_end', 'table_rewrite']
  .map(
    (event) => `CREATE EVENT TRIGGER dsp_${event} ON ${event} EXECUTE FUNCTION _dsp.on_ddl();
      ALTER EVENT TRIGGER dsp_${event} ENABLE ALWAYS`,
  )
  .join(';');

export const literal = (text: string): string => `E'${text.replaceAll(/['\\]/g, '$&$&')}'`;

/** Inserts rows from `array`, a SQL expression for an array of images. */
export const insert = ({ name, columns }: PostgresTable, array: string): string =>
  `INSERT INTO ${name} ${columns ? `(${columns})` : ''} OVERRIDING SYSTEM VALUE
    SELECT ${columns ?? ''} FROM unnest(${array}::${name}[])`;

/**
 * Restores the content of a materialized view. A refresh would not restore a view that was stale at
 * the checkpoint. A view cannot be written, so it becomes a table within the transaction.
 */
export function refill(view: PostgresTable, content: string): string {
  const clear = `REFRESH MATERIALIZED VIEW ${view.name} WITH NO DATA`;
  const become = (kind: string): string => `UPDATE pg_class SET relkind = '${kind}',
    relhasrules = ${kind === 'm'}, relispopulated = true WHERE oid = ${view.id}`;
  return content
    ? [clear, become('r'), insert(view, literal(content)), become('m')].join(';')
    : clear;
}

/** Terminates the sessions whose transactions hold write locks and are older than a second. */
export const endLeaked = `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
  WHERE datname = current_database() AND xact_start < now() - interval '1s'
  AND pid IN (SELECT pid FROM pg_locks WHERE locktype = 'relation' AND mode <> 'AccessShareLock')`;
