/**
 * Asks MySQL or MariaDB when it started, and where it writes its data. `dsp explore` rewrites rows,
 * so it first uses this to check that the server belongs to the run.
 */
import { dirname, resolve } from 'node:path';
import { connectMysql } from './state-connection.ts';
import type { Query } from './state-sql.ts';
import type { ReadOrigin } from '../common/store.ts';

type Variable = Readonly<Record<'Variable_name' | 'Value', string>>;

export const readOrigin: ReadOrigin = async (url, needsPaths) => {
  await using stack = new AsyncDisposableStack();
  // A migration may be about to create the database of the URL.
  const server = new URL(url);
  server.pathname = '';
  const query = await connectMysql(server.href, stack);
  const [uptime] = await query<Variable>("SHOW GLOBAL STATUS LIKE 'Uptime'");
  return { uptimeSeconds: Number(uptime!.Value), paths: needsPaths ? await pathsOf(query) : [] };
};

/** Server variables that name a folder. By default each is empty or relative to `datadir`. */
const folderVariables = [
  'innodb_data_home_dir',
  'innodb_log_group_home_dir',
  'innodb_undo_directory',
  'aria_log_dir_path',
];

/** The absolute paths of the folders and files in which the server keeps data. */
async function pathsOf(query: Query): Promise<string[]> {
  const rows = await query<Variable>('SHOW GLOBAL VARIABLES');
  const variables = new Map(rows.map((row) => [row.Variable_name, row.Value]));
  // These files include tables with a DATA DIRECTORY, and general tablespaces.
  const files = await query<{ path: string }>(
    variables.get('version')!.includes('MariaDB')
      ? 'SELECT FILENAME path FROM information_schema.INNODB_SYS_TABLESPACES'
      : "SELECT FILE_NAME path FROM information_schema.FILES WHERE FILE_TYPE <> 'TEMPORARY'",
  ).catch(ignoreMissingCatalog);
  const binaryLog = variables.get('log_bin_basename');
  const paths = [
    '.',
    ...folderVariables.map((name) => variables.get(name)),
    binaryLog && dirname(binaryLog),
    ...files.map(({ path }) => path),
  ];
  return paths.flatMap((path) => (path ? [resolve(variables.get('datadir')!, path)] : []));
}

/**
 * Treats a catalog of files that cannot be queried as empty. MariaDB before 10.6 lacks the column,
 * and a server may have disabled the table's plugin.
 */
function ignoreMissingCatalog(error: unknown): [] {
  const unknownColumn = 1054;
  const unknownTable = 1109;
  if ([unknownColumn, unknownTable].includes((error as { errno: number }).errno)) return [];
  throw error;
}
