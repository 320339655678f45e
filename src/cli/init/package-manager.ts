/** Finds a project's package manager, and the commands with which CI installs and runs dsp. */
import { existsSync, globSync } from 'node:fs';
import { join, matchesGlob, normalize, relative } from 'node:path';
import { parseYaml } from '../../compose/project/yaml.ts';
import { quoted } from '../../core/text/shell-quoting.ts';
import { dependenciesIn, packageManagerIn, workspacesIn } from './package-json.ts';
import { fieldsOf, foldersUp, readProjectFile } from './project-files.ts';

/** Paths are relative to the root of the repository. */
export interface Installation extends Commands {
  readonly manager: Manager;
  /** Where `install` runs: the package, or the root of its workspace. */
  readonly folder: string;
  readonly lockFile: string | undefined;
  /** The packed dsp, if the project has no package.json. */
  readonly tarball?: string;
}

interface Commands {
  /** Installs the package manager. */
  readonly setUp: readonly string[];
  readonly install: string;
  /** Never fetches another package of that name. */
  readonly dsp: string;
  /** Yarn then replaces file handles by ones without `datasync`, which our nodes call. */
  readonly isPlugAndPlay?: boolean;
}

const lockFiles = {
  pnpm: ['pnpm-lock.yaml'],
  yarn: ['yarn.lock'],
  bun: ['bun.lock', 'bun.lockb'],
  npm: ['npm-shrinkwrap.json', 'package-lock.json'],
} as const;

type Manager = keyof typeof lockFiles;

/** Bun can write a `yarn.lock` too, and a `package-lock.json` beside another is usually stale. */
const managers: readonly Manager[] = ['pnpm', 'bun', 'yarn', 'npm'];

const pnpmWorkspace = 'pnpm-workspace.yaml';

/** `folder` is the tested one, relative to `root`. */
export function installation(root: string, folder: string): Installation {
  const tested = join(root, folder);
  const own = foldersUp(tested, root).find((each) => has(each, 'package.json')) ?? tested;
  const hasLock = managers.some((each) => lockIn(own, each));
  const home = hasLock ? own : (foldersUp(own, root).find((each) => isMember(own, each)) ?? own);
  const [named, version] = packageManagerIn(packageIn(home));
  const manager =
    managers.find((each) => each === named) ??
    managers.find((each) => lockIn(home, each)) ??
    (has(home, pnpmWorkspace) ? 'pnpm' : 'npm');
  const lockFile = lockIn(home, manager);
  if (lockFile === undefined && !has(home, 'package.json')) return fromTarball(root, tested);
  const hasDsp = (each: string): boolean => dependenciesIn(packageIn(each)).includes('dsp-harness');
  return {
    manager,
    folder: relative(root, home),
    lockFile: lockFile && relative(root, lockFile),
    ...commands[manager]({
      version: named === manager ? version : undefined,
      lock: lockFile && (readProjectFile(lockFile) ?? ''),
      isDspAbove: !hasDsp(own) && hasDsp(home),
      isInsideMember: tested !== own && own !== home,
      nodeLinker: fieldsOf(yamlIn(join(home, '.yarnrc.yml')))['nodeLinker'],
    }),
  };
}

const tarballs = 'dsp-harness-*.tgz';

/** Takes the newest version in the nearest folder. Without one, CI's shell expands the pattern. */
function fromTarball(root: string, tested: string): Installation {
  const newestIn = (cwd: string): string | undefined =>
    globSync(tarballs, { cwd }).toSorted((a, b) => b.localeCompare(a, 'en', { numeric: true }))[0];
  const home = foldersUp(tested, root).find(newestIn) ?? root;
  const file = newestIn(home);
  return {
    manager: 'npm',
    folder: relative(root, home),
    lockFile: undefined,
    tarball: relative(root, join(home, file ?? tarballs)),
    setUp: [],
    install: `npm install --prefix . --no-save ./${file === undefined ? tarballs : quoted(file)}`,
    dsp: npx(false),
  };
}

const has = (folder: string, file: string): boolean => existsSync(join(folder, file));

const packageIn = (folder: string): string => readProjectFile(join(folder, 'package.json')) ?? '';

const lockIn = (folder: string, manager: Manager): string | undefined =>
  lockFiles[manager].map((file) => join(folder, file)).find((path) => existsSync(path));

function isMember(member: string, workspace: string): boolean {
  const { packages } = fieldsOf(yamlIn(join(workspace, pnpmWorkspace)));
  const listed = [packages ?? workspacesIn(packageIn(workspace))].flat();
  const patterns = listed.filter((each) => typeof each === 'string');
  const fits = (pattern: string): boolean =>
    matchesGlob(`${relative(workspace, member)}/`, normalize(`${pattern}/`));
  const excluded = patterns.filter((each) => each.startsWith('!')).map((each) => each.slice(1));
  return member !== workspace && patterns.some(fits) && !excluded.some(fits);
}

function yamlIn(path: string): unknown {
  try {
    return parseYaml(readProjectFile(path) ?? '');
  } catch {
    return undefined;
  }
}

interface Project {
  /** Of the package manager, if the project names one. */
  readonly version: string | undefined;
  /** The text of the lock file. */
  readonly lock: string | undefined;
  /** Only the root of the workspace depends on dsp. */
  readonly isDspAbove: boolean;
  /** The tested folder is below that of a workspace's member. */
  readonly isInsideMember: boolean;
  /** Yarn's setting. */
  readonly nodeLinker: unknown;
}

/** In a member of a workspace, npx would leave the tested folder for that of the member. */
const npx = (isInside: boolean): string => `npx --no ${isInside ? '--no-workspaces ' : ''}-- dsp`;

const commands: Readonly<Record<Manager, (project: Project) => Commands>> = {
  npm: ({ lock, isInsideMember }) => ({
    setUp: [],
    install: lock === undefined ? 'npm install' : 'npm ci',
    dsp: npx(isInsideMember),
  }),
  pnpm: ({ version, lock }) => ({
    setUp: [fromNpm('pnpm', version ?? pnpmThatReads(lock ?? ''))],
    install: `pnpm install${frozen(lock)}`,
    dsp: 'pnpm exec dsp',
  }),
  bun: ({ version = 'latest', lock }) => ({
    setUp: [fromNpm('bun', version)],
    install: `bun install${frozen(lock)}`,
    dsp: 'bunx --no-install dsp',
  }),
  yarn({ version, lock, isDspAbove, isInsideMember, nodeLinker }) {
    const setUp = ['corepack enable'];
    const isClassic = version ? /^\D*1\b/.test(version) : !/^__metadata:/m.test(lock ?? '');
    // Its `yarn run` would leave the tested folder for that of the package.
    if (isClassic)
      return { setUp, install: `yarn install${frozen(lock)}`, dsp: npx(isInsideMember) };
    return {
      setUp: version ? setUp : [...setUp, 'corepack install --global yarn@4'],
      install: `yarn install --${lock === undefined ? 'no-' : ''}immutable`,
      dsp: `yarn run ${isDspAbove ? '--top-level ' : ''}dsp`,
      isPlugAndPlay: (nodeLinker ?? 'pnp') === 'pnp',
    };
  },
};

const frozen = (lock: string | undefined): string =>
  lock === undefined ? '' : ' --frozen-lockfile';

const fromNpm = (name: string, version: string): string =>
  `npm install --global ${quoted(`${name}@${version}`)}`;

/** pnpm refuses a frozen lock file of an older format. */
const pnpmThatReads = (lock: string): string =>
  ({ 5: '7', 6: '8' })[/^lockfileVersion: '?(\d+)/m.exec(lock)?.[1] ?? ''] ?? '10';
