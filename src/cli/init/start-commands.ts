/**
 * Finds how to start a web application whose manifest names only its language: Go, Rust, FastAPI,
 * Flask, Phoenix or Symfony.
 */
import { basename, dirname, join, relative } from 'node:path';
import type { Application } from './application.ts';
import { detected } from './detected-facts.ts';
import { depthOf, isProductFile, type ProjectTree } from './project-tree.ts';

interface Start {
  /** It may contain the placeholders `$HOST` and `$PORT`. */
  readonly command: readonly string[];
  readonly from: string;
  readonly port?: number;
  readonly build?: string;
  readonly migrate?: string | undefined;
}

/** `folder` is the application's. */
type FindStart = (tree: ProjectTree, folder: string) => Start | undefined;

/** Returns the application with a start command, if it has none and one can be found. */
export function withStartCommand(tree: ProjectTree, application: Application): Application {
  const { folder, findings, jobs } = application;
  if (findings.command !== undefined) return application;
  const start = [phoenix, symfony, fastApi, flask, rust, go]
    .map((find) => find(tree, folder))
    .find((each) => each !== undefined);
  if (start === undefined) return application;
  const { command, from, port, build, migrate } = start;
  const needsJob = migrate !== undefined && jobs.length === 0;
  return {
    ...application,
    findings: {
      ...detected('command', command, from),
      ...detected('ports', port ? [port] : [], from),
    },
    jobs: needsJob ? [{ name: 'migrate', command: migrate.split(' ') }] : jobs,
    build,
  };
}

/** The product's files with this ending, at most two folders below `folder`. */
const sourcesOf = (tree: ProjectTree, folder: string, ending: RegExp): string[] =>
  tree
    .matching(ending)
    .filter((file) => folder === '.' || file.startsWith(`${folder}/`))
    .filter((file) => isProductFile(file) && depthOf(relative(folder, file)) <= 2);

const phoenix: FindStart = (tree, folder) => {
  const from = join(folder, 'mix.exs');
  if (!tree.code(from).includes('{:phoenix,')) return undefined;
  const migrate = tree.code(from).includes('ecto') ? 'mix ecto.migrate' : undefined;
  return { command: ['mix', 'phx.server'], from, port: 4000, migrate };
};

const symfony: FindStart = (tree, folder) => {
  const from = join(folder, 'composer.json');
  const manifest = tree.read(from);
  if (!manifest.includes('symfony/framework-bundle') || !tree.has(join(folder, 'public/index.php')))
    return undefined;
  const migrate = manifest.includes('doctrine-migrations-bundle')
    ? 'php bin/console doctrine:migrations:migrate --no-interaction'
    : undefined;
  return { command: ['php', '-S', '$HOST:$PORT', '-t', 'public'], from, port: 8000, migrate };
};

/** The module and variable of a Python application object, such as `app.main:app`. */
function pythonObject(
  tree: ProjectTree,
  folder: string,
  framework: string,
): { readonly target: string; readonly from: string } | undefined {
  const files = sourcesOf(tree, folder, /(^|\/)(main|app|api|server|[aw]sgi|__init__)\.py$/);
  // A function of the project may create the object.
  const created = new RegExp(
    String.raw`^(\w+)(?:: *\w+)? *= *(?:${framework}|(?:create|get|make)_app\w*)\(`,
    'm',
  );
  if (!files.some((file) => tree.code(file).includes(`${framework}(`))) return undefined;
  const scripts = tree.filesIn(folder).filter((file) => file.endsWith('.py'));
  const from = [...files, ...scripts].find((file) => created.test(tree.code(file)));
  if (from === undefined) return undefined;
  const module = relative(folder, from).replace(/(\/__init__)?\.py$/, '');
  return { target: `${module.replaceAll('/', '.')}:${created.exec(tree.code(from))![1]}`, from };
}

const listenFlags = ['--host=$HOST', '--port=$PORT'];

const fastApi: FindStart = (tree, folder) => {
  const found = pythonObject(tree, folder, 'FastAPI');
  if (found === undefined) return undefined;
  const command = ['python3', '-m', 'uvicorn', found.target, ...listenFlags];
  return { command, from: found.from, port: 8000 };
};

const flask: FindStart = (tree, folder) => {
  const found = pythonObject(tree, folder, 'Flask');
  if (found === undefined) return undefined;
  const program = `python3 -m flask --app=${found.target}`;
  const hasMigrations = tree.has(join(folder, 'migrations/alembic.ini'));
  return {
    command: [...program.split(' '), 'run', '--no-reload', ...listenFlags],
    from: found.from,
    port: 5000,
    migrate: hasMigrations ? `${program} db upgrade` : undefined,
  };
};

const rust: FindStart = (tree, folder) => {
  const from = join(folder, 'Cargo.toml');
  const nameIn = (table: string): string | undefined =>
    new RegExp(String.raw`^${table}[^[]*?^name *= *"([\w-]+)"`, 'm').exec(tree.code(from))?.[1];
  const name = nameIn(String.raw`\[\[bin\]\]`) ?? nameIn(String.raw`\[package\]`);
  if (name === undefined || !tree.has(join(folder, 'src/main.rs'))) return undefined;
  // The members of a workspace share the `target` folder beside its lock file.
  const workspace = dirname(tree.nearest(folder, /^Cargo\.lock$/) ?? from);
  const program = relative(folder, join(workspace, 'target/debug', name));
  return { command: [`./${program}`], from, build: 'cargo build' };
};

/** Of several programs, it takes one only if its name marks it as the server. */
const go: FindStart = (tree, folder) => {
  if (!tree.has(join(folder, 'go.mod'))) return undefined;
  const programs = sourcesOf(tree, folder, /(?<!_test)\.go$/)
    .filter((file) => /^(cmd\/([^/]+\/)?)?[^/]+$/.test(relative(folder, file)))
    .filter((file) => /^func main\(/m.test(tree.read(file)));
  const from =
    programs.find((file) => dirname(file) === folder) ??
    programs.find((file) => /server|api|web|app/.test(basename(dirname(file)))) ??
    (programs.length === 1 ? programs[0] : undefined);
  if (from === undefined) return undefined;
  const path = relative(folder, dirname(from));
  return {
    command: ['./bin/server'],
    from,
    build: `go build -o bin/server .${path && `/${path}`}`,
  };
};
