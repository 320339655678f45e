import { rmSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { folderWith } from './folder.fixture.ts';
import { installation, type Installation } from './package-manager.ts';

type Files = Readonly<Record<string, string | object>>;

function found(files: Files, tested = ''): Installation {
  const texts = Object.entries(files).map(([name, content]): [string, string] => [
    name,
    typeof content === 'string' ? content : JSON.stringify(content),
  ]);
  const { folder, holder } = folderWith(Object.fromEntries(texts));
  onTestFinished(() => rmSync(holder, { recursive: true }));
  return installation(folder, tested);
}

const pinned = (packageManager: string): Files => ({ 'package.json': { packageManager } });
const berryLock = { 'yarn.lock': '__metadata:\n  version: 8\n' };
const berry = 'npm install --global @yarnpkg/cli-dist@';

test.each<[Files, string]>([
  [{ 'package.json': '{ broken' }, 'npm install'],
  [{ 'npm-shrinkwrap.json': '' }, 'npm ci'],
  [{ ...pinned('npm@11.0.0'), 'yarn.lock': '' }, 'npm install'],
  [pinned('pnpm@9.1.0+sha512.ab'), 'npm install --global pnpm@9.1.0; pnpm install'],
  [pinned('pnpm@1; a'), "npm install --global 'pnpm@1; a'; pnpm install"],
  [
    { 'pnpm-lock.yaml': "lockfileVersion: '6.0'", 'package-lock.json': '' },
    'npm install --global pnpm@8; pnpm install --frozen-lockfile',
  ],
  [
    { 'package.json': { devEngines: { packageManager: [{ name: 'bun', version: '1.3.0' }] } } },
    'npm install --global bun@1.3.0; bun install',
  ],
  [
    { 'bun.lockb': '', 'yarn.lock': '' },
    'npm install --global bun@latest; bun install --frozen-lockfile',
  ],
  [
    { 'yarn.lock': '# yarn lockfile v1' },
    'npm install --global yarn@1 --force; yarn install --frozen-lockfile',
  ],
  [pinned('yarn@1.22.22'), 'npm install --global yarn@1.22.22 --force; yarn install'],
  [pinned('yarn@4.9.0'), `${berry}4.9.0 --force; yarn install --no-immutable`],
  [{ ...pinned('yarn@4.9.0'), ...berryLock }, `${berry}4.9.0 --force; yarn install --immutable`],
  [berryLock, `${berry}4 --force; yarn install --immutable`],
])('%j is installed by: %s', (files, commands) => {
  const { setUp, install } = found(files);
  expect([...setUp, install].join('; ')).toBe(commands);
});

const member = { 'apps/api/package.json': {} };
const root = (workspaces: unknown): Files => ({
  'package.json': { workspaces },
  'package-lock.json': '',
  ...member,
});

test.each<[string, Files, string]>([
  ['a member', root(['apps/*']), ''],
  ['a member at any depth', root({ packages: ['./apps/**'] }), ''],
  ['a member of pnpm', { 'pnpm-workspace.yaml': 'packages: [apps/api/]', ...member }, ''],
  ['a folder that is no package', { 'package.json': {}, 'apps/api/a': '' }, ''],
  ['an excluded package', root(['apps/*', '!apps/api']), 'apps/api'],
  ['a package that is no member', root(['libraries/*']), 'apps/api'],
  ['a package with a lock file', { ...root(['apps/*']), 'apps/api/yarn.lock': '' }, 'apps/api'],
])('where %s is installed', (_, files, folder) => {
  expect(found(files, 'apps/api').folder).toBe(folder);
});

test.each<[string[], string, string]>([
  [['go.mod'], '', 'dsp-harness-*.tgz'],
  [['dsp-harness-0.9.0.tgz', 'dsp-harness-0.10.0.tgz'], '', 'dsp-harness-0.10.0.tgz'],
  [['dsp-harness-0.2.0.tgz', 'api/dsp-harness-0.1.0.tgz'], 'api', 'dsp-harness-0.1.0.tgz'],
])('without a package.json, %j installs the packed file', (names, folder, file) => {
  expect(found(Object.fromEntries(names.map((name) => [name, ''])), 'api')).toMatchObject({
    folder,
    install: `npm install --prefix . --no-save ./${file}`,
  });
});

test('Yarn gets --top-level if only the root of the workspace has dsp', () => {
  const dependent = { workspaces: ['apps/*'], devDependencies: { 'dsp-harness': '*' } };
  const files = { ...berryLock, ...member, 'package.json': dependent };
  expect(found(files, 'apps/api').dsp).toBe('yarn run --top-level dsp');
  expect(found({ ...files, 'apps/api/package.json': dependent }, 'apps/api').dsp).toBe(
    'yarn run dsp',
  );
});

test('npx stays in a subfolder of a workspace member', () => {
  expect(found(root(['apps/*']), 'apps/api').dsp).toBe('npx --no -- dsp');
  expect(found(root(['apps/*']), 'apps/api/faults').dsp).toBe('npx --no --no-workspaces -- dsp');
});

test('Plug’n’Play is the default of Yarn 2 and later', () => {
  expect(found(berryLock).isPlugAndPlay).toBe(true);
  const linked = { ...berryLock, '.yarnrc.yml': 'nodeLinker: node-modules' };
  expect(found(linked).isPlugAndPlay).toBe(false);
});
