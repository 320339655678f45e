/** `dsp init` as its user meets it: what it writes type-checks, loads, and makes a plan. */
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { awkwardApi } from '../../src/cli/init/openapi/awkward.fixture.ts';
import { launcher } from '../support/dsp.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

let project: OwnProject;
beforeAll(async () => void (project = await ownProject()));
afterAll(() => project[Symbol.dispose]());

const servers: readonly (readonly [string, Readonly<Record<string, string>>])[] = [
  [
    'a-package',
    {
      'package.json': '{"type":"module","main":"kv.js","dependencies":{"mysql2":"3"}}',
      'kv.js': '',
    },
  ],
  [
    'a-go-service',
    {
      'go.mod': 'require github.com/lib/pq v1.10.9',
      'main.go': 'func main() { http.ListenAndServe(":8080", nil) }',
      'api_test.go': 'http.Post("http://localhost:8080/orders", kind, body)',
    },
  ],
  ['awkward-text', { 'server.js': '', 'openapi.json': JSON.stringify(awkwardApi) }],
  ['a-dockerfile', { Dockerfile: 'FROM scratch\nEXPOSE 2379 2380\nVOLUME /var/kv\n' }],
  ['a-database', { 'server.js': '', 'compose.yaml': 'services:\n  cache: { image: redis }\n' }],
  [
    'all-of-them',
    {
      'package.json': '{"name":"@acme/it\'s","scripts":{"start":"node kv.js && true"}}',
      Dockerfile: 'FROM node\nEXPOSE 80\n',
      'compose.yaml': `services:
  it-s:
    image: "kv:'1'"
    ports: ["80:80"]
`,
    },
  ],
];

test.each(servers)(
  'beside %s it writes what type-checks and can be planned',
  async (name, files) => {
    mkdirSync(join(project.folder, name));
    for (const [file, text] of Object.entries(files)) project.write(join(name, file), text);
    const flags = name === 'a-dockerfile' ? ['--kind', 'cluster'] : [];
    const written = await project.dsp('init', name, ...flags);
    expect(written.stderr).toBe('');
    expect(written.exitCode).toBe(0);
    const [, path = ''] = /^wrote (\S+)$/m.exec(written.stdout) ?? [];
    expect(await project.typeErrors(path)).toBe('');
    const planned = await project.dsp(
      'test',
      '--dry-run',
      '--runtime',
      'process',
      '--config',
      path,
    );
    const listed = await project.dsp('list', 'systems', '--config', path, '--json');
    const system = (JSON.parse(listed.stdout) as { name: string }[]).at(-1)!.name;
    if (name === 'a-dockerfile' || name === 'all-of-them')
      expect(planned.stderr).toContain(
        'has an image and no command, so it runs in containers only',
      );
    else if (name === 'a-database')
      expect(JSON.parse(planned.stdout)).toMatchObject({
        roles: [{ name: 'cache' }, { name: system, count: 2, servesClients: true }],
      });
    else expect(JSON.parse(planned.stdout)).toMatchObject({ system, workload: 'actions' });
  },
);

test('in an empty folder it writes a skeleton, which is a usage error until it is filled in', async () => {
  mkdirSync(join(project.folder, 'nothing'));
  await project.dsp('init', 'nothing');
  expect(await project.typeErrors('nothing/dsp.config.mts')).toBe('');
  const { exitCode, stderr } = await project.dsp('test', '--config', 'nothing/dsp.config.mts');
  expect(stderr).toContain('the command of n1 still has FILL-IN');
  expect(exitCode).toBe(64);
});

test('where the kind is unclear, it names the flag without a terminal, and asks on one', async () => {
  const folder = join(project.folder, 'unclear');
  mkdirSync(folder);
  project.write('unclear/Dockerfile', 'FROM scratch\nEXPOSE 7000\n');
  const { exitCode, stdout, stderr } = await project.dsp('init', 'unclear');
  expect(stderr).toMatch(
    /^dsp: cannot tell whether unclear is .*\n.*--kind service .*--kind cluster/,
  );
  expect({ exitCode, stdout }).toEqual({ exitCode: 64, stdout: '' });
  expect(readdirSync(folder)).toEqual(['Dockerfile']);

  const onTerminal = await execa('script', ['-qec', '"$NODE" "$DSP" init', '/dev/null'], {
    cwd: folder,
    input: '2\n',
    env: { CI: '', NODE: process.execPath, DSP: launcher },
  });
  expect(onTerminal.stdout).toMatch(/What is unclear\?[^]*wrote dsp\.config\.mts/);
  expect(readFileSync(join(folder, 'dsp.config.mts'), 'utf8')).toContain('httpClient(');
});

test('what it writes from an OpenAPI file checks nothing, until its example is filled in', async () => {
  const folder = join(project.folder, 'orders');
  cpSync(new URL('../fixtures/openapi/orders', import.meta.url), folder, { recursive: true });
  const { stdout } = await project.dsp('init', 'orders', '--openapi', 'orders/description.yaml');
  expect(stdout).toMatch(/actions +2 of 3 operations[^]*fill in once or invariants/);
  const config = 'orders/dsp.config.mts';
  const written = readFileSync(join(project.folder, config), 'utf8').replace(
    "'server.mjs'",
    "'orders/server.mjs'",
  );
  const run = (text: string, nemesis: string) => {
    project.write(config, text);
    const flags = `--runtime sim --seed 1 --time-limit 6 --no-shrink --nemesis ${nemesis}`;
    return project.dsp('test', '--config', config, ...flags.split(' '));
  };
  const unchecked = await run(written, 'none');
  expect(unchecked.stdout).toMatch(/^unknown \(vacuous\)/m);
  expect(unchecked.exitCode).not.toBe(0);
  const filled = written.replace(/(?<=once: \{\n)[^]*?\n {2}\},/, (lines) =>
    lines.replaceAll('// ', ''),
  );
  // The server ignores the idempotency key that its description promises.
  expect((await run(filled, 'duplicate-request')).stdout).toMatch(
    /createOrder \d+ took effect twice/,
  );
  expect(await project.typeErrors(config)).toBe('');
});

test('a second time it writes nothing, says so, and exits with 64', async () => {
  mkdirSync(join(project.folder, 'twice'));
  await project.dsp('init', 'twice');
  const path = join(project.folder, 'twice', 'dsp.config.mts');
  const before = readFileSync(path, 'utf8');
  const { exitCode, stdout, stderr } = await project.dsp('init', 'twice');
  expect(stderr).toMatch(/^dsp: twice\/dsp\.config\.mts already exists and is left unchanged\n/);
  expect({ exitCode, stdout }).toEqual({ exitCode: 64, stdout: '' });
  expect(readFileSync(path, 'utf8')).toBe(before);
  expect(existsSync(join(project.folder, 'twice', 'dsp.config.ts'))).toBe(false);
});

test('for a stock server it writes what can be planned', async () => {
  mkdirSync(join(project.folder, 'stock'));
  const written = await project.dsp('init', 'stock', '--server', 'redis');
  expect(written.stderr).toBe('');
  expect(written.stdout).toMatch(/^wrote stock\/dsp\.config\.mts\nwrote stock\/valkey\.sh\n/);
  const config = join('stock', 'dsp.config.mts');
  const planned = await project.dsp('test', '--dry-run', '--config', config);
  expect(JSON.parse(planned.stdout)).toMatchObject({ system: 'valkey', workload: 'set' });
});

test('an unknown stock server gets the list of those there are, and exits with 64', async () => {
  mkdirSync(join(project.folder, 'unknown'));
  const { exitCode, stderr } = await project.dsp('init', 'unknown', '--server', 'oracle');
  expect(stderr).toMatch(/^dsp: --server: there is no example for "oracle"\n.*postgres, /);
  expect(exitCode).toBe(64);
  expect(readdirSync(join(project.folder, 'unknown'))).toEqual([]);
});
