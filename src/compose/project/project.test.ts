import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { stageOf } from './build.ts';
import { projectFolder, type Files } from './folder.fixture.ts';
import { readProject, type ComposeOptions } from './project.ts';

const read = (files: Files, options: Partial<ComposeOptions> = {}) =>
  readProject({ files: 'compose.yaml', ...options }, projectFolder(files), {});
const withServices = (...lines: string[]): Files => ({
  'compose.yaml': `services:\n${lines.map((line) => `  ${line}\n`).join('')}`,
});
const fixture = (name: string): string =>
  fileURLToPath(new URL(`../../../test/fixtures/compose/${name}`, import.meta.url));

test('variables come from the shell, .env and env_file, in that order', () => {
  const { services, unset } = readProject('compose.yaml', fixture('variables'), { BOTH: 'shell' });
  expect(services[0]!.environment).toMatchObject({
    SHELL_WINS: 'shell',
    DEFAULTS: 'a  c d',
    NESTED: 'v2-x-y',
    DOLLARS: '$TAG $v2 ${TAG} 5$ $1 $-',
    OVERRIDDEN: 'inline',
    LATER: 'second',
    LINES: 'one\ntwo',
  });
  expect(services[0]!.environment).not.toHaveProperty('HIDDEN');
  expect(unset).toEqual(['FROM_SHELL', 'UNSET']);
});

test('the override file applies to a single file, and not to a list', () => {
  const commandOf = (files: string | string[]) =>
    readProject(files, fixture('overrides'), {}).services.find(({ name }) => name === 'api')!
      .command;
  expect(commandOf('compose.yaml')).toEqual(['serve']);
  expect(commandOf(['compose.yaml'])).toEqual(['serve', '--old']);
});

test('keys that are not read are listed, and extensions are not', () => {
  const [api] = readProject('compose.yaml', fixture('forms'), {}).services;
  expect(api!.ignored).toEqual(['healthcheck.interval']);
});

test('profiles and `exclude` select services, and an excluded one is not waited for', () => {
  const files = withServices(
    'a: { image: a, depends_on: [b] }',
    'b: { image: b }',
    'c: { image: c, profiles: [p] }',
  );
  const names = (project: ReturnType<typeof read>) => project.services.map(({ name }) => name);
  expect(names(read(files))).toEqual(['a', 'b']);
  expect(names(read(files, { profiles: ['p'] }))).toEqual(['a', 'b', 'c']);
  expect(names(read({ ...files, '.env': 'COMPOSE_PROFILES=q,p' }))).toEqual(['a', 'b', 'c']);
  expect(read(files, { exclude: ['b'] }).services).toMatchObject([{ name: 'a', dependsOn: [] }]);
  expect(() => read(files, { profiles: ['q'] })).toThrow('no service has the profile q');
  expect(() => read(files, { exclude: ['d'] })).toThrow('has no service d to exclude');
});

test.each<[string, (text: string) => string | Buffer]>([
  ['CRLF', (text) => text.replaceAll('\n', '\r\n')],
  ['a BOM', (text) => `\uFEFF${text}`],
  ['UTF-16', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['no final newline', (text) => text.trimEnd()],
  ['trailing spaces', (text) => text.replaceAll('\n', '  \n')],
])('files saved with %s are read the same', (_, save) => {
  const { services } = read({
    'compose.yaml': save('services:\n  a:\n    image: a:$TAG\n    env_file: vars\n'),
    '.env': save('TAG=1\n'),
    vars: save('A=b\nC="d"\n'),
  });
  expect(services).toMatchObject([{ image: 'a:1', environment: { A: 'b', C: 'd' } }]);
});

test.each([
  [['a: { image: a, ports: 80 }'], 'services.a.ports: expected a list, found "80"'],
  [['a: { image: "${TAG:?which}" }'], 'services.a.image: the variable TAG is required (which)'],
  [
    ['a: { image: a, environment: { B: [] } }'],
    'services.a.environment: B: expected a string, found a list',
  ],
  [['a: { image: a, env_file: vars }'], 'services.a: env_file vars: no such file'],
  [['a: { command: b }'], 'services.a: needs an image or a build'],
  [['a: { image: a, depends_on: [b] }'], 'services.a depends on b, which is not defined'],
  [
    ['a: { image: a, links: [b] }', 'b: { image: b, profiles: [p] }'],
    'services.a depends on b, whose profile p is not enabled',
  ],
  [
    ['a: { image: a, depends_on: [b] }', 'b: { image: b, depends_on: [a] }'],
    'depends_on has a cycle: a → b → a',
  ],
  [['a: { extends: b }'], 'services.a.extends: compose.yaml has no service b'],
  [['a: &a { image: a, labels: *a }'], 'services contains itself'],
  [[], 'there are no services'],
])('%j is a usage error', (lines, message) => {
  expect(() => read(withServices(...lines))).toThrow(
    expect.objectContaining({ code: 'usage', message: `compose.yaml: ${message}` }),
  );
});

test('an error in .env is reported with its line, and without its content', () => {
  expect(() => read({ ...withServices('a: { image: a }'), '.env': '\nA="secret\n' })).toThrow(
    /^\.env: line 2: the quote " is not closed$/,
  );
});

test('reads a file of version 1', () => {
  const { services } = read({ 'compose.yaml': 'A: { build: ., dockerfile: Other, net: host }' });
  expect(services).toMatchObject([
    { name: 'A', build: { dockerfile: 'Other' }, network: { mode: 'host' } },
  ]);
});

test('finds a Dockerfile whose name is in lower case', () => {
  const project = read({ ...withServices('a: { build: . }'), dockerfile: 'FROM redis' });
  expect(stageOf(project.services[0]!, project)?.base).toBe('redis');
});

test('a volume that is bound to a folder shows its files if the command needs one', () => {
  const { services } = read({
    'compose.yaml': `
      services:
        a: { image: a, volumes: ["tools:/tools"], command: sh /tools/go.sh }
        b: { image: a, volumes: ["tools:/tools"] }
      volumes:
        tools: { driver_opts: { type: none, o: bind, device: . } }`,
    'go.sh': '',
  });
  expect(services.map(({ mounts }) => mounts[0]!.type)).toEqual(['bind', 'volume']);
});
