/** Finds the installed MySQL or MariaDB server and its tools. */
import { existsSync, realpathSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { environmentError } from '../../core/errors.ts';
import { installedPaths } from '../../core/host/installed.ts';

/** The path of the server. If both are installed, the image's name decides. */
export function findMysql(image = ''): string {
  // MariaDB installs mysqld as a link to mariadbd.
  const all = ['mysqld', 'mariadbd'].flatMap(installedPaths).map((path) => realpathSync(path));
  const wanted = /mariadb/.test(image) ? 'mariadbd' : 'mysqld';
  const server = all.find((path) => image !== '' && basename(path) === wanted) ?? all[0];
  if (server !== undefined) return server;
  throw environmentError(
    'neither MySQL nor MariaDB is installed',
    'apt-get install mariadb-server, or conda install -c conda-forge mysql, or --runtime docker',
  );
}

/**
 * Writes a wrapper script for each client program into `scratch`, and returns that folder for PATH.
 * The wrappers connect to the server that is being set up. Without them, the host's my.cnf would
 * send an init script's `mysql` to the host's own server.
 */
export function wrapClients(server: string, scratch: string): string {
  const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
  const flags = ['--no-defaults', '--protocol=socket', `--socket=${scratch}/socket`];
  for (const suffix of ['', 'admin', 'dump', 'import']) {
    const names = [suffix === '' ? 'mariadb' : `mariadb-${suffix}`, `mysql${suffix}`];
    // The main client is required, and the others are optional.
    const client = suffix === '' ? toolOf(server, names) : findTool(server, names);
    if (client === undefined) continue;
    const script = `#!/bin/sh\nexec ${[client, ...flags].map(quoted).join(' ')} "$@"\n`;
    for (const name of names) writeFileSync(join(scratch, name), script, { mode: 0o700 });
  }
  return scratch;
}

/** Prefers the tool that was installed with the server. */
function findTool(server: string, names: readonly string[]): string | undefined {
  const beside = names.map((name) => join(dirname(server), '../bin', name)).filter(existsSync);
  return [...beside, ...names.flatMap(installedPaths)][0];
}

/** Like `findTool`, but throws if the tool is not installed. */
export function toolOf(server: string, names: readonly string[]): string {
  const tool = findTool(server, names);
  if (tool !== undefined) return tool;
  throw environmentError(
    `${names.join(' or ')} is not installed, and ${server} cannot be set up without it`,
    "install the server's client package too",
  );
}
