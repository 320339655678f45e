/**
 * Describes what the pgvector, PostGIS and TimescaleDB images add to the official PostgreSQL image.
 */
import { extensionOf } from '../project/images.ts';
import type { DatabaseSettings } from '../../services/databases/options.ts';
import type { PostgresService } from '../../services/databases/postgres.ts';

/**
 * Returns the image's extension, its default settings, and the SQL that stands in for its own init
 * script. `mounted` are the container paths of the service's init files.
 */
export function additionsOf(
  image: string,
  mounted: readonly string[],
): PostgresService & { readonly defaults?: DatabaseSettings } {
  const extension = extensionOf(image);
  if (extension === undefined) return {};
  if (extension === 'vector') return { extension };
  const { name, sql, defaults } = images[extension];
  const path = `/docker-entrypoint-initdb.d/${name}`;
  // A mount of the whole folder hides the image's own script.
  if (mounted.some((each) => path.startsWith(each))) return { extension, defaults };
  // Init scripts run in the order of their names. This many of the user's run before the image's.
  const position = mounted.filter((each) => each < path).length;
  return { extension, defaults, script: { sql, position } };
}

const create = (name: string): string => `CREATE EXTENSION IF NOT EXISTS ${name} CASCADE;\n`;
const postgis = ['postgis', 'postgis_topology', 'fuzzystrmatch'].map(create).join('');

/** For each image: the file name of its init script, equivalent SQL, and its server settings. */
const images = {
  postgis: {
    name: '10_postgis.sh',
    sql: `${postgis}CREATE DATABASE template_postgis IS_TEMPLATE true;\n\\c template_postgis\n${postgis}`,
    defaults: {},
  },
  timescaledb: {
    name: '000_install_timescaledb.sh',
    sql: `${create('timescaledb')}\\c template1\n${create('timescaledb')}`,
    defaults: { shared_preload_libraries: 'timescaledb', 'timescaledb.telemetry_level': 'off' },
  },
};
