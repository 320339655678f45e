/** The queries with which a sweep reads the tables of MySQL and MariaDB. */
import { binaryBytesMax, type TableColumn, type TableQueries } from '../common/contents.ts';

/** A service may keep a table locked, and a sweep must not wait for it without end. */
const timeout = 'SET SESSION lock_wait_timeout = 10;';

const quoted = (name: string): string => `\`${name.replaceAll('`', '``')}\``;
const quotedInSql = (name: string): string => `CONCAT('\`', REPLACE(${name}, '\`', '\`\`'), '\`')`;

const asText = ({ name, isBinary }: TableColumn): string =>
  isBinary ? `LOWER(HEX(LEFT(${quoted(name)}, ${binaryBytesMax})))` : `CONCAT(${quoted(name)}, '')`;

export const mysqlTables: TableQueries = {
  columns: `
    SELECT ${quotedInSql('c.table_name')}, c.table_name, NULL, c.column_name, c.column_default,
      COALESCE(p.name = c.column_name, 0), ${quotedInSql('f.target')}, c.data_type LIKE '%binary'
    FROM information_schema.columns c
    JOIN information_schema.tables t ON t.table_schema = DATABASE() AND t.table_name = c.table_name
    LEFT JOIN (
      SELECT table_name, MIN(column_name) AS name FROM information_schema.key_column_usage
      WHERE table_schema = DATABASE() AND constraint_name = 'PRIMARY'
      GROUP BY table_name HAVING COUNT(*) = 1
    ) p ON p.table_name = c.table_name
    LEFT JOIN (
      SELECT k.table_name, k.column_name, MIN(k.referenced_table_name) AS target
      FROM information_schema.key_column_usage k
      JOIN information_schema.key_column_usage r ON r.table_schema = DATABASE()
        AND r.constraint_name = 'PRIMARY' AND r.table_name = k.referenced_table_name
        AND r.column_name = k.referenced_column_name
      WHERE k.table_schema = DATABASE() GROUP BY k.table_name, k.column_name
    ) f ON f.table_name = c.table_name AND f.column_name = c.column_name
    WHERE c.table_schema = DATABASE() AND t.table_type = 'BASE TABLE' AND NOT @@read_only
      AND c.data_type NOT REGEXP 'blob|bit|geometry|point|polygon|linestring'
    ORDER BY c.table_name, c.ordinal_position`,
  digests: (tables) => `${timeout} CHECKSUM TABLE ${tables.join()}`,
  rows: (table, columns, limit) =>
    `${timeout} SELECT ${columns.map(asText).join()} FROM ${table} LIMIT ${limit}`,
};
