/** Finds installed programs, including servers that their packages keep off PATH. */
import { accessSync, constants, globSync, statSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';

/** Every installed copy of the program: those on PATH first, then the newest version first. */
export const installedPaths = (name: string): readonly string[] =>
  folders()
    .map((folder) => resolve(folder, name))
    .filter(isExecutable);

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

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
