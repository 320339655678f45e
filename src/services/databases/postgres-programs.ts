/** Finds the installed PostgreSQL that is closest to an image. */
import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { environmentError } from '../../core/errors.ts';
import { installedPaths } from '../../core/host/installed.ts';
import { type Extension, postgresMajorOf } from '../../compose/project/images.ts';
import { runTool, shortVersion, versionOf } from './setup.ts';

/**
 * Returns the path of a server that has `extension`, if one is needed. A server with the major
 * version of the image's tag is preferred.
 */
export async function findPostgres(
  image: string | undefined,
  extension: Extension | undefined,
  signal: AbortSignal,
): Promise<string> {
  // The version is taken from the path, as in `/usr/lib/postgresql/15/bin/postgres`.
  const isWanted = (path: string): boolean =>
    Number(/(\d+)(\.\d+)?\/bin\/postgres$/.exec(path)?.[1]) === postgresMajorOf(image);
  const servers = installedPaths('postgres')
    .map((path) => realpathSync(path))
    .filter((path) => ['initdb', 'psql'].every((tool) => existsSync(join(dirname(path), tool))))
    .toSorted((a, b) => Number(isWanted(b)) - Number(isWanted(a)));
  if (servers[0] === undefined)
    throw environmentError(
      'PostgreSQL is not installed',
      'apt-get install postgresql, or conda install -c conda-forge postgresql, or --runtime docker',
    );
  if (extension === undefined) return servers[0];
  for (const server of servers) if (await mayHave(server, extension, signal)) return server;
  const version = shortVersion(await versionOf(servers[0], signal), 'PostgreSQL');
  const name = `postgresql-${/\d+/.exec(version)?.[0]}-${packages[extension]}`;
  throw environmentError(
    `${image} has the extension ${extension}, and the installed ${version} does not`,
    `install it (${name} from apt.postgresql.org), or use --runtime docker`,
  );
}

const packages = { vector: 'pgvector', postgis: 'postgis-3', timescaledb: 'timescaledb' };

/** Whether the server may have the extension. Without pg_config, `CREATE EXTENSION` will tell. */
async function mayHave(server: string, extension: string, signal: AbortSignal): Promise<boolean> {
  const command = [join(dirname(server), 'pg_config'), '--sharedir'];
  const { ok, output } = await runTool(command, { signal });
  return !ok || existsSync(join(output.trim(), 'extension', `${extension}.control`));
}
