/**
 * Detects the project's application from its manifest (package.json, pom.xml, manage.py and so on):
 * how it starts, and which commands migrate and seed its database.
 */
import { existsSync, globSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { detected, type DetectedFacts } from './detected-facts.ts';
import { folderOfManifest, manifestsOf, type Trait, traitsIn } from './manifests.ts';
import { dependenciesIn, packageFindings, scriptsIn } from './package-json.ts';
import { readProjectFile } from './project-files.ts';
import type { ProjectTree } from './project-tree.ts';
import { type SpringProfiles, springProfilesIn } from './spring.ts';

export interface Application {
  /** `folder` and `manifest` are relative to the project's folder. */
  readonly folder: string;
  readonly manifest: string;
  /** The command may contain the placeholders `$HOST` and `$PORT`. */
  readonly findings: DetectedFacts;
  /** A Docker image that has the application's language. */
  readonly image: string;
  readonly jobs: readonly SetUpJob[];
  /** The command that builds what its start command runs, in its folder. */
  readonly build?: string | undefined;
  /** Undefined unless it uses Spring Boot. */
  readonly spring: SpringProfiles | undefined;
}

export interface SetUpJob {
  readonly name: 'migrate' | 'seed';
  readonly command: readonly string[];
}

interface Framework {
  /** File names or glob patterns, separated by spaces. */
  readonly manifest: string;
  /** If set, the manifest's content must match it. */
  readonly mentions?: RegExp;
  readonly image: string;
  readonly start?: readonly string[];
  readonly port?: number;
  readonly migrate?: string | undefined;
  readonly seed?: string | undefined;
}

const spring = {
  mentions: /spring-boot|springframework\.boot/,
  image: 'eclipse-temurin:25',
  port: 8080,
};

/** These take precedence over a package.json, which in such projects only builds assets. */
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

/** Manifests that reveal the language, but not how the application starts. */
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

/**
 * Searches the root and its likely subfolders, preferring an application with a start command.
 * Failing that, it takes the likeliest server among all packages, unless Compose runs the code.
 */
export function findApplication(
  tree: ProjectTree,
  { hasCompose, isComposed }: Readonly<Record<'hasCompose' | 'isComposed', boolean>>,
): Application | undefined {
  const { root } = tree;
  // Django names its folder after the project, so search for manage.py. Skip examples, tests and
  // docs.
  const django = globSync('*/manage.py', { cwd: root })
    .map((file) => dirname(file))
    .filter((folder) => !/(^|[-_])(example|test|doc)s?($|[-_])/.test(folder))
    .toSorted();
  const all = ['.', ...(hasCompose ? serverFolders : []), ...django].flatMap(
    (folder) => applicationIn(root, folder) ?? [],
  );
  const startable = all.find(({ findings }) => findings.command);
  return startable ?? (isComposed ? undefined : likeliestServer(tree)) ?? all[0];
}

/** Of the packages with a web framework or an SQL driver, the one that looks most like a server. */
function likeliestServer(tree: ProjectTree): Application | undefined {
  const scored = [...Map.groupBy(manifestsOf(tree), folderOfManifest)].flatMap(
    ([folder, files]) => {
      const traits = new Set<Trait>(traitsIn(tree, files).map(({ value }) => value));
      const hasSql = traits.has('postgres') || traits.has('mysql');
      const application =
        traits.has('web') || hasSql ? applicationIn(tree.root, folder) : undefined;
      if (application === undefined) return [];
      const points: readonly (readonly [boolean, number])[] = [
        [traits.has('web'), 3],
        [hasSql, 3],
        [folder === '.' && !application.image.startsWith('node'), 4],
        [/(^|[/._-])(api|server|back-?end)$/i.test(folder), 3],
        [/(^|[/._-])(web|app)$/i.test(folder), 1],
      ];
      return [
        { application, score: points.reduce((sum, [applies, n]) => sum + (applies ? n : 0), 0) },
      ];
    },
  );
  return scored.toSorted((a, b) => b.score - a.score)[0]?.application;
}

/**
 * The application in one folder: that of the first framework or language whose manifest is there.
 */
export function applicationIn(root: string, folder: string): Application | undefined {
  const cwd = join(root, folder);
  // The trailing slash makes the check fail for a plain file.
  if (!existsSync(`${cwd}/`)) return undefined;
  const read = (file: string): string => readProjectFile(join(cwd, file)) ?? '';
  const exists = (file: string): boolean => existsSync(join(cwd, file));
  const node = nodePackage(read('package.json'), exists);
  // A package.json with a start command outranks the other languages; without one it comes last.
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
      ...detected('command', start, manifest),
      ...detected('ports', port === undefined ? [] : [port], manifest),
    };
    const profiles = mentions === spring.mentions ? springProfilesIn(cwd) : undefined;
    return { folder, manifest, findings, image, jobs, spring: profiles };
  }
  return undefined;
}

/** Names of migration scripts, best first. `migrate:undo` and `migration:generate` match none. */
const migrateScripts = [
  // `migrate:deploy`, `db:migrations-run`, `prisma:deploy`
  /^(\w+[:-])?migrat(e|ions?)[:_-](deploy|run|up|latest|apply)$|^(db|prisma):deploy$/,
  // `migrate`, `db:migrate`, `migrate-db`
  /^((db|database|prisma|knex|typeorm|drizzle|sequelize|run)[:_-])?migrat(e|ions)([:-]db)?$/,
  // `db:push`
  /^(db|prisma|drizzle)[:-]push$/,
];
/** Names of seed scripts, such as `seed`, `db:seed` and `seed:run`. */
const seedScripts = [/^((db|database|prisma|knex|run)[:_-])?seeds?([:-](run|up|all|db))?$/];

const frontEndTools =
  'vite|react-scripts|craco|ng serve|vue-cli-service|webpack|parcel|gulp|grunt|encore|ember|docusaurus';

/** A script that serves or builds only the files of a front end. */
const frontEndScript = new RegExp(String.raw`^(\S+=\S+ |cross-env )*(${frontEndTools})\b`);

/** Describes a Node.js package. The result is empty if the package has nothing to start. */
function nodePackage(text: string, exists: (file: string) => boolean): readonly Framework[] {
  const scripts = scriptsIn(text);
  const command = packageFindings(text, exists).command?.value;
  if (command === undefined && !scripts.has('dev')) return [];
  const start = frontEndScript.test(scripts.get('start') ?? '') ? undefined : command;
  const scriptCommand = (patterns: readonly RegExp[]): string | undefined =>
    patterns
      .flatMap((pattern) => [...scripts.keys()].filter((name) => pattern.test(name)))
      .map((name) => `npm run ${name}`)[0];
  // With Prisma, call it directly: the project's script is often `migrate dev`, which prompts.
  const hasPrisma = dependenciesIn(text).includes('prisma') && exists('prisma/migrations');
  const migrate = hasPrisma ? 'npx --no prisma migrate deploy' : scriptCommand(migrateScripts);
  const migratesOnStart = /migrat/.test(scripts.get('start') ?? '');
  const jobs = !migratesOnStart && {
    migrate,
    seed: scriptCommand(seedScripts),
  };
  return [{ manifest: 'package.json', image: 'node:26', ...(start && { start }), ...jobs }];
}
