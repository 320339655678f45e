/** Recognises web frameworks, database drivers and cluster libraries in dependency manifests. */
import { basename, dirname } from 'node:path';
import type { Sourced } from './detected-facts.ts';
import { dependenciesIn } from './package-json.ts';
import { depthOf, isProductFile, type ProjectTree } from './project-tree.ts';

export type DataStore = 'postgres' | 'mysql' | 'redis' | 'mongodb' | 'sqlite';

/** What a dependency shows: a web framework, a store's driver, or a library for clusters. */
export type Trait = DataStore | 'web' | 'consensus' | 'gossip';

interface Ecosystem {
  readonly manifest: RegExp;
  /** Names of packages as patterns, separated by white space. */
  readonly packages: Readonly<Partial<Record<Trait, string>>>;
}

const ecosystems: readonly Ecosystem[] = [
  {
    manifest: /(^|\/)package\.json$/,
    packages: {
      web: String.raw`express fastify koa hono restify elysia sails next nuxt @hapi/hapi @nestjs/core
        @adonisjs/core @feathersjs/feathers @loopback/core @sveltejs/kit @remix-run/node
        @react-router/node @apollo/server graphql-yoga @trpc/server @strapi/strapi
        @vendure/core @medusajs/medusa unleash-server parse-server directus`,
      postgres: String.raw`pg postgres pg-promise slonik unleash-server @medusajs/medusa
        @[\w-]+/(db-|adapter-)?(pg|postgres|postgresql)`,
      mysql: String.raw`mysql2? mariadb @[\w-]+/(adapter-)?(mysql|mariadb)`,
      redis: 'redis ioredis iovalkey bull bullmq',
      mongodb: 'mongodb mongoose',
      sqlite: 'sqlite3 better-sqlite3 @libsql/client',
    },
  },
  {
    manifest:
      /(^|\/)(requirements[\w.-]*\.(txt|in)|requirements\/\w+\.(txt|in)|pyproject\.toml|setup\.(py|cfg)|Pipfile)$/,
    packages: {
      web: 'django flask fastapi starlette litestar sanic tornado pyramid falcon quart bottle gunicorn uvicorn',
      postgres: 'psycopg2?([-_](binary|c|pool))? asyncpg pg8000 aiopg',
      mysql: 'mysqlclient pymysql aiomysql asyncmy mysql-connector(-python)?',
      redis: '(django[-_]|channels[-_]|aio|hi)?redis rq',
      mongodb: 'pymongo motor mongoengine beanie',
      sqlite: 'aiosqlite',
      consensus: 'pysyncobj',
    },
  },
  {
    manifest:
      /(^|\/)(pom\.xml|build\.gradle(\.kts)?|build\.sbt|libs\.versions\.toml|deps\.edn|project\.clj)$/,
    packages: {
      web: String.raw`spring-boot-starter-web\w* spring-webmvc quarkus-rest[\w-]* micronaut-http-server[\w-]*
        dropwizard-core ktor-server[\w-]* javalin vertx-web (jakarta|javax)\.servlet-api PlayScala
        http4s[\w-]* ring/ring[\w-]*`,
      postgres: String.raw`org\.postgresql (r2dbc|quarkus-jdbc)-postgresql`,
      mysql: String.raw`mysql-connector[\w-]* mariadb-java-client quarkus-jdbc-(mysql|mariadb)`,
      redis: String.raw`[\w-]*-redis(-reactive)? jedis lettuce-core redisson[\w-]*`,
      mongodb: String.raw`[\w-]*-mongodb(-reactive)? mongodb-driver[\w-]*`,
      sqlite: 'sqlite-jdbc',
      consensus: String.raw`ratis[\w-]* jraft[\w-]* atomix[\w-]* jgroups-raft microraft`,
    },
  },
  {
    manifest: /(^|\/)Gemfile$/,
    packages: {
      web: 'rails railties sinatra hanami roda grape puma',
      postgres: 'pg',
      mysql: 'mysql2 trilogy',
      redis: 'redis sidekiq resque',
      mongodb: 'mongoid',
      sqlite: 'sqlite3',
    },
  },
  {
    manifest: /(^|\/)composer\.json$/,
    packages: {
      web: 'laravel/framework symfony/framework-bundle slim/slim cakephp/cakephp yiisoft/yii2 codeigniter4/framework',
      postgres: 'ext-(pdo_)?pgsql',
      mysql: 'ext-(pdo_mysql|mysqli)',
      redis: 'predis/predis ext-redis',
      mongodb: 'mongodb/mongodb',
      sqlite: 'ext-(pdo_sqlite|sqlite3)',
    },
  },
  {
    manifest: /(^|\/)go\.mod$/,
    packages: {
      web: 'gin-gonic/gin labstack/echo gofiber/fiber go-chi/chi gorilla/mux julienschmidt/httprouter beego gobuffalo/buffalo 99designs/gqlgen',
      postgres: 'lib/pq jackc/pgx driver/postgres go-pg/pg driver/pgdriver',
      mysql: 'go-sql-driver/mysql driver/mysql',
      redis: 'go-redis gomodule/redigo rueidis hibiken/asynq',
      mongodb: 'mongo-driver',
      sqlite: String.raw`go-sqlite3 modernc\.org/sqlite driver/sqlite glebarez/sqlite`,
      consensus: 'raft dragonboat',
      gossip: 'hashicorp/(memberlist|serf)',
    },
  },
  {
    manifest: /(^|\/)Cargo\.toml$/,
    packages: {
      web: 'axum actix-web rocket warp poem salvo tide loco-rs',
      postgres: '((tokio|sqlx|deadpool|bb8)-)?postgres',
      mysql: '(sqlx-)?mysql(_async)?',
      redis: '(deadpool-|bb8-)?redis(-session[a-z-]*)? fred',
      mongodb: 'mongodb',
      sqlite: '(sqlx-)?sqlite rusqlite',
      consensus: '(open|async-)?raft omnipaxos',
      gossip: 'chitchat foca',
    },
  },
  {
    manifest: /(^|\/)mix\.exs$/,
    packages: {
      web: 'phoenix plug_cowboy bandit',
      postgres: 'postgrex ash_postgres',
      mysql: 'myxql',
      redis: 'redix',
      sqlite: 'ecto_sqlite3',
      consensus: 'ra khepri',
    },
  },
  {
    manifest: /\.[cf]sproj$|(^|\/)Directory\.Packages\.props$/,
    packages: {
      web: String.raw`Microsoft\.NET\.Sdk\.Web`,
      postgres: 'Npgsql',
      mysql: String.raw`MySqlConnector MySql\.Data EntityFrameworkCore\.MySql`,
      redis: String.raw`StackExchange\.?Redis`,
      mongodb: String.raw`MongoDB\.Driver`,
      sqlite: 'Sqlite',
    },
  },
];

/** Limits the work in a repository of many packages. */
const manifestsMax = 150;

/** The manifests of the product, shallowest first. */
export const manifestsOf = (tree: ProjectTree): readonly string[] =>
  tree.files
    .filter((file) => depthOf(file) <= 3 && ecosystemOf(file) && isProductFile(file))
    .slice(0, manifestsMax);

/** The folder of the package that a manifest describes. */
export const folderOfManifest = (file: string): string =>
  /(^|\/)(requirements|gradle)\/[^/]+$/.test(file) ? dirname(dirname(file)) : dirname(file);

const ecosystemOf = (file: string): Ecosystem | undefined =>
  ecosystems.find(({ manifest }) => manifest.test(file));

/** What the dependencies in these manifests show, each with a source such as `go.mod (lib/pq)`. */
export const traitsIn = (tree: ProjectTree, manifests: readonly string[]): Sourced<Trait>[] =>
  manifests.flatMap((file) => {
    const text = dependencyText(tree, file);
    return Object.entries(ecosystemOf(file)?.packages ?? {}).flatMap(([trait, names]) => {
      const name = patternOf(file, names).exec(text)?.[0];
      return name === undefined ? [] : [{ value: trait as Trait, from: `${file} (${name})` }];
    });
  });

/** The first manifest with a dependency of this trait, as in `go.mod (lib/pq)`. */
export const manifestWith = (tree: ProjectTree, trait: Trait): string | undefined =>
  traitsIn(tree, manifestsOf(tree)).find(({ value }) => value === trait)?.from;

/** What these npm packages show. */
export const traitsOfPackages = (packages: readonly string[]): Trait[] =>
  Object.entries(ecosystemOf('package.json')!.packages)
    .filter(([, names]) => patternOf('package.json', names).test(packages.join('\n')))
    .map(([trait]) => trait as Trait);

/** Matches one of the names as a whole. In a package.json, `@types/pg` is not `pg`. */
function patternOf(file: string, names: string): RegExp {
  const alternatives = names.trim().replaceAll(/\s+/g, '|');
  return basename(file) === 'package.json'
    ? new RegExp(`^(?!@types/)(${alternatives})$`, 'm')
    : new RegExp(String.raw`(?<![\w-])(${alternatives})(?![\w-])`, 'i');
}

/** The manifest without comments, descriptions and Go's indirect dependencies. */
function dependencyText(tree: ProjectTree, file: string): string {
  if (basename(file) === 'package.json') return dependenciesIn(tree.read(file)).join('\n');
  return tree
    .read(file)
    .replaceAll(/^.*\/\/ indirect.*|^[ \t]*"?(description|keywords)\b.*/gm, '')
    .replaceAll(/(?<!\S)(#|\/\/).*|<!--[^]*?(-->|$)/g, '');
}
