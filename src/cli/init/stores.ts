/**
 * Determines which databases an application needs, from its drivers and its settings. Of a database
 * URL only the scheme is read, because the rest may be secret.
 */
import { basename } from 'node:path';
import type { Sourced } from './detected-facts.ts';
import { indirectDriver } from './indirect-drivers.ts';
import { folderOfManifest, manifestsOf, type DataStore, traitsIn } from './manifests.ts';
import { depthOf, isProductFile, type ProjectTree } from './project-tree.ts';

export interface StoreSurvey {
  /** At most one SQL database. SQLite is listed only if the application can use no server. */
  readonly stores: readonly Sourced<DataStore>[];
  /** The dependency that is a web application with a database, as in `package.json (flags)`. */
  readonly packagedServer: string | undefined;
  /** The variables in its settings that may address a database, such as `DB_HOST`. */
  readonly variables: readonly string[];
  /** The variables that its env files set to a database URL. */
  readonly urls: readonly UrlVariable[];
}

export interface UrlVariable {
  readonly name: string;
  readonly store: DataStore;
  /** It may select a driver, as `postgresql+asyncpg` does. */
  readonly scheme: string;
}

const envFile = /(^|\/)(\.?env([.-][\w.-]+)?|[\w.-]+\.env(\.\w+)?)$/;

/** The files that configure a database, the most reliable first. */
const settingsFiles = [
  envFile,
  /\.prisma$|(^|\/)(database\.yml[\w.]*|config\/database\.\w+)$/,
  /(^|\/)(application\.(properties|ya?ml|conf)|appsettings\.json|alembic\.ini|config\/\w+\.exs)$/,
  /(^|\/)(settings(\/\w+)?\.py|(drizzle\.config|knexfile|ormconfig|data-source)\.\w+)$/,
  /(^|\/)(config|configuration|settings|database|db)\.(?!md|html|d\.ts)[\w.]+$/,
];

/** How settings name each store: as a URL's scheme, or as the value of a key such as `adapter`. */
const spellings: Readonly<Record<DataStore, string>> = {
  postgres: 'postgres(?:ql)?|pgsql|postgis|pg',
  mysql: 'mysql2?|mariadb|trilogy|myxql',
  mongodb: 'mongodb',
  sqlite: '(?:better-)?sqlite3?',
  redis: 'rediss?',
};

const allStores = Object.keys(spellings) as DataStore[];

const settingPattern = (store: DataStore): RegExp =>
  new RegExp(
    [
      String.raw`\b(?:${spellings[store]})(?:\+\w+)?:(?://|host=)`,
      String.raw`(?:\bdb\.backends\.|Ecto\.Adapters\.)(?:${spellings[store]})`,
      String.raw`(?:adapter|provider|dialect|driver|client|engine|type|_connection|_store)["']?\s*[:=,]\s*["']?(?:pdo_)?(?:${spellings[store]})\b(?!["']?\s*=>)`,
    ].join('|'),
    'i',
  );

/** `folder` is the application's. */
export function surveyStores(tree: ProjectTree, folder: string): StoreSurvey {
  const files = settingsOf(tree, folder);
  const drivers = driversOf(tree, folder);
  const configured = files.flatMap((file) => storesSetIn(tree, file));
  const direct = mainStore(drivers, configured);
  const indirect = indirectDriver(tree, folder);
  const main = direct ?? indirect;
  // Settings often describe a Redis that is optional, so only an env file counts.
  const redis = [...drivers, ...configured.filter(({ from }) => envFile.test(from))].find(
    ({ value }) => value === 'redis',
  );
  const mongo = drivers.find(({ value }) => value === 'mongodb' && value !== main?.value);
  return {
    stores: [main, mongo, redis].filter((each) => each !== undefined),
    packagedServer: indirect?.isOfServer ? indirect.from : undefined,
    variables: files.flatMap(
      (file) =>
        tree.code(file).match(/\b(DB_|DATABASE_|POSTGRES|PG|MYSQL_|REDIS_)[A-Z_]+\b/g) ?? [],
    ),
    urls: files.filter((file) => envFile.test(file)).flatMap((file) => urlsIn(tree.code(file))),
  };
}

const isSqlServer = ({ value }: Sourced<string>): boolean =>
  value === 'postgres' || value === 'mysql';

export const needsSqlServer = ({ stores }: StoreSurvey): boolean => stores.some(isSqlServer);

/**
 * Among several SQL drivers, the settings decide, and otherwise PostgreSQL wins. Without one, as in
 * Laravel or with Prisma, the settings decide alone.
 */
function mainStore(
  drivers: readonly Sourced<DataStore>[],
  configured: readonly Sourced<DataStore>[],
): Sourced<DataStore> | undefined {
  const driverOf = (store: DataStore) => drivers.find(({ value }) => value === store);
  const chosen = configured.filter(isSqlServer).flatMap(({ value }) => driverOf(value) ?? []);
  return (
    chosen[0] ??
    driverOf('postgres') ??
    driverOf('mysql') ??
    configured.find(({ value }) => value !== 'redis') ??
    driverOf('mongodb') ??
    driverOf('sqlite')
  );
}

/** Those of the application and the root, or else those of the project's other packages too. */
function driversOf(tree: ProjectTree, folder: string): Sourced<DataStore>[] {
  const driversIn = (manifests: readonly string[]) =>
    traitsIn(tree, manifests).filter((each): each is Sourced<DataStore> => each.value in spellings);
  const all = manifestsOf(tree);
  const own = driversIn(all.filter((file) => [folder, '.'].includes(folderOfManifest(file))));
  return own.some(({ value }) => value !== 'redis') ? own : [...own, ...driversIn(all)];
}

const settingsMax = 40;

/** The application's own files come before those of other folders. */
function settingsOf(tree: ProjectTree, folder: string): string[] {
  const isOwn = (file: string): number => Number(file.startsWith(`${folder}/`));
  const candidates = tree.files
    .filter((file) => depthOf(file) <= 5 && isProductFile(file))
    .filter((file) => !/\b(test|testing|ci|e2e)\b/.test(basename(file)))
    .toSorted((a, b) => isOwn(b) - isOwn(a));
  const files = settingsFiles.flatMap((name) => candidates.filter((file) => name.test(file)));
  return [...new Set(files)].slice(0, settingsMax);
}

function storesSetIn(tree: ProjectTree, file: string): Sourced<DataStore>[] {
  const code = tree.code(file);
  // Laravel's file describes every database that the framework supports, and names one as default.
  const text = /'default'\s*=>\s*env\(('DB_CONNECTION'.*)/.exec(code)?.[1] ?? code;
  return allStores
    .filter((store) => settingPattern(store).test(text))
    .map((value) => ({ value, from: file }));
}

const urlsIn = (code: string): UrlVariable[] =>
  [...code.matchAll(/^(?:export )?(\w+) *= *["']?(([a-z\d]+)(?:\+\w+)?):\/\//gm)].flatMap(
    ([, name = '', scheme = '', plain = '']) =>
      allStores
        .filter((store) => new RegExp(`^(${spellings[store]})$`).test(plain))
        .filter(() => !/TEST|SHADOW/.test(name))
        .map((store) => ({ name, store, scheme })),
  );
