/** Recognises an application by its manifest: how it starts, and what sets up its database. */
import { existsSync, globSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { found, type Findings } from './findings.ts';
import { dependenciesIn, packageFindings, scriptsIn } from './package-json.ts';
import { readProjectFile } from './project-files.ts';
import { type SpringProfiles, springProfilesIn } from './spring.ts';

export interface Application {
  /** Both are relative to the project's folder. */
  readonly folder: string;
  readonly manifest: string;
  /** A command may have `$HOST` and `$PORT`. */
  readonly findings: Findings;
  /** An image with its language. */
  readonly image: string;
  readonly jobs: readonly SetUpJob[];
  /** Undefined unless it uses Spring Boot. */
  readonly spring: SpringProfiles | undefined;
}

export interface SetUpJob {
  readonly name: 'migrate' | 'seed';
  readonly command: readonly string[];
}

interface Framework {
  /** Names or patterns, separated by spaces. */
  readonly manifest: string;
  readonly mentions?: RegExp;
  readonly image: string;
  readonly start?: readonly string[];
  readonly port?: number;
  readonly migrate?: string | undefined;
  readonly seed?: string | undefined;
}

const spring = {
  mentions: /spring-boot|springframework\.boot/,
  image: 'eclipse-temurin:21',
  port: 8080,
};

/** These come before a package.json, which then only builds their assets. */
const frameworks: readonly Framework[] = [
  {
    manifest: 'manage.py',
    mentions: /django/i,
    image: 'python:3',
    start: ['python3', 'manage.py', 'runserver', '--noreload', '$HOST:$PORT'],
    port: 8000,
    migrate: 'python3 manage.py migrate --noinput',
  },
  {
    manifest: 'bin/rails',
    image: 'ruby:3',
    start: ['bin/rails', 'server', '--binding=$HOST', '--port=$PORT'],
    port: 3000,
    migrate: 'bin/rails db:prepare',
  },
  {
    manifest: 'artisan',
    image: 'php:8',
    start: ['php', 'artisan', 'serve', '--no-reload', '--host=$HOST', '--port=$PORT'],
    port: 8000,
    migrate: 'php artisan migrate --force',
    seed: 'php artisan db:seed --force',
  },
  { ...spring, manifest: 'pom.xml', start: ['sh', '-c', 'exec java -jar target/*.jar'] },
  {
    ...spring,
    manifest: 'build.gradle build.gradle.kts',
    start: ['sh', '-c', 'exec java -jar $(ls build/libs/*.jar | grep -v plain.jar)'],
  },
];

const languages: readonly Framework[] = [
  { manifest: 'alembic.ini', image: 'python:3', migrate: 'alembic upgrade head' },
  { manifest: 'pyproject.toml requirements.txt Pipfile', image: 'python:3' },
  { manifest: 'pom.xml build.gradle build.gradle.kts build.sbt', image: spring.image },
  { manifest: 'go.mod', image: 'golang:1' },
  { manifest: 'Cargo.toml', image: 'rust:1' },
  { manifest: 'Gemfile', image: 'ruby:3' },
  { manifest: 'composer.json', image: 'php:8' },
  { manifest: 'mix.exs', image: 'elixir:1' },
  { manifest: '*.csproj *.sln*', image: 'mcr.microsoft.com/dotnet/sdk' },
];

const serverFolders = ['', 'apps/', 'packages/'].flatMap((parent) =>
  ['backend', 'api', 'server'].map((name) => parent + name),
);

/** In the folder itself or in one below it; one with a known command comes first. */
export function findApplication(root: string, hasCompose: boolean): Application | undefined {
  // Django names the folder after the project.
  const django = globSync('*/manage.py', { cwd: root })
    .map((file) => dirname(file))
    .filter((folder) => !/(^|[-_])(example|test|doc)s?($|[-_])/.test(folder))
    .toSorted();
  const all = ['.', ...(hasCompose ? serverFolders : []), ...django].flatMap(
    (folder) => applicationIn(root, folder) ?? [],
  );
  return all.find(({ findings }) => findings.command) ?? all[0];
}

export function applicationIn(root: string, folder: string): Application | undefined {
  const cwd = join(root, folder);
  // The slash rules out a file.
  if (!existsSync(`${cwd}/`)) return undefined;
  const read = (file: string): string => readProjectFile(join(cwd, file)) ?? '';
  const exists = (file: string): boolean => existsSync(join(cwd, file));
  const node = nodePackage(read('package.json'), exists);
  const others = node[0]?.start ? node : [...languages, ...node];
  for (const framework of [...frameworks, ...others]) {
    const { mentions, image, start, port } = framework;
    const file = framework.manifest
      .split(' ')
      .flatMap((name) => (name.includes('*') ? globSync(name, { cwd }) : name))
      .find(exists);
    if (file === undefined || mentions?.test(read(file)) === false) continue;
    const manifest = join(folder, file);
    const jobs = (['migrate', 'seed'] as const).flatMap((name) =>
      framework[name] === undefined ? [] : [{ name, command: framework[name].split(' ') }],
    );
    const findings = {
      ...found('command', start, manifest),
      ...found('ports', port === undefined ? [] : [port], manifest),
    };
    const profiles = mentions === spring.mentions ? springProfilesIn(cwd) : undefined;
    return { folder, manifest, findings, image, jobs, spring: profiles };
  }
  return undefined;
}

/** The best first. Names such as `migrate:undo` and `migration:generate` fit none. */
const migrateScripts = [
  /^(\w+[:-])?migrat(e|ions?)[:_-](deploy|run|up|latest|apply)$|^(db|prisma):deploy$/,
  /^((db|database|prisma|knex|typeorm|drizzle|sequelize|run)[:_-])?migrat(e|ions)([:-]db)?$/,
  /^(db|prisma|drizzle)[:-]push$/,
];
const seedScripts = [/^((db|database|prisma|knex|run)[:_-])?seeds?([:-](run|up|all|db))?$/];

/** Empty for a package that only lists dependencies. */
function nodePackage(text: string, exists: (file: string) => boolean): readonly Framework[] {
  const scripts = scriptsIn(text);
  const start = packageFindings(text, exists).command?.value;
  if (start === undefined && !scripts.has('dev')) return [];
  const run = (patterns: readonly RegExp[]): string | undefined =>
    patterns
      .flatMap((pattern) => [...scripts.keys()].filter((name) => pattern.test(name)))
      .map((name) => `npm run ${name}`)[0];
  // A script for Prisma is often `migrate dev`, which prompts.
  const hasPrisma = dependenciesIn(text).includes('prisma') && exists('prisma/migrations');
  const migrate = hasPrisma ? 'npx --no prisma migrate deploy' : run(migrateScripts);
  const jobs = !/migrat/.test(scripts.get('start') ?? '') && { migrate, seed: run(seedScripts) };
  return [{ manifest: 'package.json', image: 'node:24', ...(start && { start }), ...jobs }];
}
