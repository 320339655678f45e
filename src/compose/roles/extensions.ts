/**
 * Describes what the pgvector, PostGIS and TimescaleDB images add to the official PostgreSQL image.
 */
import { extensionOf } from '../project/images.ts';
import type { Settings } from '../../databases/options.ts';
import type { PostgresService } from '../../databases/postgres.ts';

/** `mounted` are the paths of the service's init files in the container. */
export function additionsOf(
  image: string,
  mounted: readonly string[],
): PostgresService & { readonly defaults?: Settings } {
  const extension = extensionOf(image);
  if (extension === undefined) return {};
  if (extension === 'vector') return { extension };
  const { name, sql, defaults } = images[extension];
  const path = `/docker-entrypoint-initdb.d/${name}`;
  // A mount of the whole folder hides the image's own script.
  if (mounted.some((each) => path.startsWith(each))) return { extension, defaults };
  const position = mounted.filter((each) => each < path).length;
  return { extension, defaults, script: { sql, position } };
}

const create = (name: string): string => `CREATE EXTENSION IF NOT EXISTS ${name} CASCADE;\n`;
const postgis = ['postgis', 'postgis_topology', 'fuzzystrmatch'].map(create).join('');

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
