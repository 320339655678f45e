/** Finds installed programs, including servers that their packages keep off PATH. */
import { globSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';
import which from 'which';

/** Every installed copy of the program: those on PATH first, then the newest version first. */
export function installedPaths(name: string): readonly string[] {
  const found = which.sync(name, { path: folders().join(delimiter), all: true, nothrow: true });
  return (found ?? []).map((path) => resolve(path));
}

function folders(): readonly string[] {
  const { PATH = '', CONDA_PREFIX } = process.env;
  const newestFirst = (a: string, b: string): number => b.localeCompare(a, 'en', { numeric: true });
  return [
    ...PATH.split(delimiter).filter((folder) => folder !== ''),
    ...(CONDA_PREFIX ? [`${CONDA_PREFIX}/bin`] : []),
    ...packageFolders.flatMap((pattern) => globSync(pattern).toSorted(newestFirst)),
  ];
}

const packageFolders = [
  '/usr/lib/postgresql/*/bin', // Debian, Ubuntu
  '/usr/pgsql-*/bin', // PostgreSQL's own RPMs
  '/usr/sbin', // Has mysqld, and is only on root's PATH in Debian.
  '/{home/linuxbrew/.linuxbrew,opt/homebrew,usr/local}/opt/{postgresql,mysql,mariadb}*/bin',
];
