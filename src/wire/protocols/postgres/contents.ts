/** The queries with which a sweep reads the tables of PostgreSQL. */
import { binaryBytesMax, type TableColumn, type TableQueries } from '../common/contents.ts';

/** A service may keep a table locked, and a sweep must not wait for it without end. */
const timeout = "SET statement_timeout = '10s';";

const quoted = (name: string): string => `"${name.replaceAll('"', '""')}"`;

const asText = ({ name, isBinary }: TableColumn): string =>
  isBinary
    ? `encode(substr(${quoted(name)}, 1, ${binaryBytesMax}), 'hex')`
    : `${quoted(name)}::text`;

export const postgresTables: TableQueries = {
  columns: `${timeout}
    SELECT format('%I.%I', n.nspname, c.relname), c.relname,
      (SELECT string_agg(p.relname, ',') FROM pg_inherits i JOIN pg_class p ON p.oid = i.inhrelid
        WHERE i.inhparent = c.oid),
      a.attname, pg_get_expr(d.adbin, d.adrelid),
      (SELECT count(*) FROM pg_constraint k
        WHERE k.conrelid = c.oid AND k.contype = 'p' AND k.conkey = ARRAY[a.attnum]),
      (SELECT format('%I.%I', rn.nspname, r.relname) FROM pg_constraint f
        JOIN pg_constraint k ON k.conrelid = f.confrelid AND k.contype = 'p' AND k.conkey = f.confkey
        JOIN pg_class r ON r.oid = f.confrelid JOIN pg_namespace rn ON rn.oid = r.relnamespace
        WHERE f.conrelid = c.oid AND f.contype = 'f' AND f.conkey = ARRAY[a.attnum] LIMIT 1),
      (a.atttypid = 'bytea'::regtype)::int
    FROM pg_class c
    JOIN pg_namespace n ON n.oid = c.relnamespace
    JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
    LEFT JOIN pg_attrdef d ON d.adrelid = c.oid AND d.adnum = a.attnum
    WHERE c.relkind IN ('r', 'p') AND NOT c.relispartition AND NOT pg_is_in_recovery()
      AND n.nspname !~ '^(pg_|information_schema$|_dsp$)'
      AND has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, 'SELECT')
    ORDER BY c.oid, a.attnum`,
  // Each version of a row has its own transaction id and position, so its values need no hash.
  digests(tables) {
    const digest = "count(*) || ' ' || coalesce(sum(hashtext(xmin::text || ctid::text)), 0)";
    const selects = tables.map((table, index) => `SELECT ${index}, ${digest} FROM ${table}`);
    return `${timeout} ${selects.join(' UNION ALL ')} ORDER BY 1`;
  },
  rows: (table, columns, limit) =>
    `${timeout} SELECT ${columns.map(asText).join()} FROM ${table} LIMIT ${limit}`,
};
