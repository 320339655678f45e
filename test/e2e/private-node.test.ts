/** The packed dsp in a project on an older Node, which must keep that Node. */
import * as fs from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { once } from 'node:events';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { freshFolder, nothingLeft, runningWith } from '../support/dsp.ts';
import { fromCache, packInto, pinnedNodeVersion, pinVersions } from '../support/npm.ts';

/** Node 22 can replace its process with another Node, and Node 20 must start a child. */
const versions = ['22.22.0', '20.20.0'];

const folder = freshFolder();
const project = join(folder, 'project');
const launcher = join(project, 'node_modules/.bin/dsp');

function optionsOn(version: string, variables: Readonly<Record<string, string>> = {}) {
  const outside = process.env['PATH']!.split(':').filter((each) => !each.includes('node_modules'));
  const env = {
    ...fromCache,
    npm_config_strict_allow_scripts: 'false',
    PATH: [join(folder, version, 'package/bin'), ...outside].join(':'),
    XDG_CACHE_HOME: join(folder, 'cache'),
    ...variables,
  };
  return { cwd: project, env, stdin: 'ignore', reject: false } as const;
}

beforeAll(async () => {
  for (const version of versions) {
    const cwd = join(folder, version);
    fs.mkdirSync(cwd);
    const spec = `node-linux-${process.arch}@${version}`;
    const { stdout: archive } = await execa('npm', ['pack', spec], { cwd, env: fromCache });
    await execa('tar', ['-xzf', archive, 'package/bin/node'], { cwd });
  }
  fs.cpSync(join(import.meta.dirname, '../fixtures/tryout'), project, { recursive: true });
  fs.writeFileSync(join(project, 'package.json'), '{ "scripts": { "test": "node --version" } }');
  pinVersions(project);
  const install = ['install', '--save-dev', await packInto(project)];
  await execa('npm', install, { ...optionsOn(versions[0]!), reject: true });
}, 600_000);

afterAll(() => fs.rmSync(folder, { recursive: true, force: true }));

describe.each(versions)('on Node %s', (version) => {
  const options = optionsOn(version);

  test("dsp runs on its own Node, and the project's scripts on theirs", async () => {
    const { stdout, stderr } = await execa('npx', ['dsp', '--version'], options);
    expect(stdout, stderr).toContain(`node-v${pinnedNodeVersion}`);
    expect((await execa('npm', ['test', '--silent'], options)).stdout).toBe(`v${version}`);
  });

  test("servers run on the project's Node", async () => {
    // Node prints its version after an uncaught error.
    const crashing = optionsOn(version, { MISTAKE: 'unknown-flag' });
    const { stdout, exitCode } = await execa('npx', ['dsp', 'try'], crashing);
    expect(stdout).toContain(`| Node.js v${version}`);
    expect(exitCode).toBe(69);
  });

  test('dsp node runs a script that imports dsp-harness, with its exit status', async () => {
    const script = `import('dsp-harness').then(({ runTest }) => process.exit(runTest ? 7 : 0))`;
    expect((await execa('npx', ['dsp', 'node', '-e', script], options)).exitCode).toBe(7);
  });

  const longRun = ['test', '--time-limit', '600', '--rate', '5'];

  test('one Ctrl-C counts once', async () => {
    const running = execa(launcher, longRun, { ...options, detached: true });
    const record = await runningWith(project, 2);
    process.kill(-running.pid!, 'SIGINT');
    const { exitCode, stderr } = await running;
    expect(stderr).not.toContain('stopping at once');
    expect(exitCode).toBe(130);
    await nothingLeft(record);
  });

  test('a run ends when its launcher is killed', async () => {
    const running = execa(launcher, longRun, options);
    const record = await runningWith(project, 2);
    running.kill('SIGKILL');
    expect((await running).signal).toBe('SIGKILL');
    await nothingLeft(record);
  });
});

test('DSP_NODE_BINARY replaces the download, and must be new enough', async () => {
  const cache = join(folder, 'unused-cache');
  const planOn = (node: string) =>
    execa(
      launcher,
      ['test', '--dry-run'],
      optionsOn(versions[0]!, { DSP_NODE_BINARY: node, XDG_CACHE_HOME: cache }),
    );
  expect((await planOn(process.execPath)).exitCode).toBe(0);
  const { exitCode, stderr } = await planOn(join(folder, versions[1]!, 'package/bin/node'));
  expect(stderr).toMatch(/needs Node 26 or newer, and this is Node 22.*DSP_NODE_BINARY is /);
  expect(exitCode).toBe(69);
  expect(fs.existsSync(cache)).toBe(false);
});

test('a download with another checksum is not kept', async () => {
  const tools = join(folder, 'tools');
  fs.mkdirSync(tools);
  const npm = '#!/bin/sh\necho other > "$4/$(echo "$2" | tr @ -).tgz"\n';
  fs.writeFileSync(join(tools, 'npm'), npm, { mode: 0o755 });
  const PATH = `${tools}:${optionsOn(versions[0]!).env.PATH}`;
  const options = optionsOn(versions[0]!, { PATH, XDG_CACHE_HOME: tools });
  const { exitCode, stderr } = await execa(launcher, ['--version'], options);
  expect(stderr).toContain('unexpected checksum');
  expect(exitCode).toBe(69);
  expect(fs.globSync('dsp/*/*', { cwd: tools })).toEqual([]);
});

describe('in a Yarn project', () => {
  const yarns = { classic: 'yarn@1.22.22', berry: '@yarnpkg/cli-dist@4.19.0' };
  const name = `node-linux-${process.arch}`;
  const requests: string[] = [];
  let archive: string;
  let origin: string;

  /** Any path is a registry, but only `/mirror` has the package. */
  const registry = createServer(({ url, headers }, response) => {
    requests.push([url!.split('/')[1], headers.authorization].join(' ').trim());
    const dist = { tarball: `${origin}/mirror/node.tgz` };
    const published = { [pinnedNodeVersion]: { name, version: pinnedNodeVersion, dist } };
    if (url === `/mirror/${name}`) response.end(JSON.stringify({ name, versions: published }));
    else if (url === '/mirror/node.tgz') fs.createReadStream(archive).pipe(response);
    else response.writeHead(404).end('{}');
  });

  async function download(spec: string, into: string): Promise<string> {
    const cwd = join(folder, into);
    fs.mkdirSync(cwd);
    return join(cwd, (await execa('npm', ['pack', spec], { cwd, env: fromCache })).stdout);
  }

  beforeAll(async () => {
    for (const [kind, spec] of Object.entries(yarns))
      await execa('tar', ['-xzf', await download(spec, kind), '-C', join(folder, kind)]);
    archive = await download(`${name}@${pinnedNodeVersion}`, 'published');
    await once(registry.listen(0, '127.0.0.1'), 'listening');
    origin = `http://127.0.0.1:${(registry.address() as AddressInfo).port}`;
  }, 300_000);

  afterAll(() => void registry.close());

  type Texts = Readonly<Record<string, string>>;

  /** Starts dsp in a new project and home. `@` in a file or a variable is the mock's origin. */
  async function start(kind: keyof typeof yarns, by: 'yarn' | 'npx', files: Texts, set: Texts) {
    const cwd = fs.mkdtempSync(join(folder, 'yarn-'));
    const filled = (texts: Texts): [string, string][] =>
      Object.entries(texts).map(([key, text]) => [key, text.replaceAll('@', origin)]);
    const manifest = JSON.stringify({ license: 'MIT', scripts: { dsp: `node ${launcher}` } });
    const all = [['package.json', manifest], ['yarn.lock', ''], ...filled(files)] as const;
    for (const [path, text] of all) {
      fs.mkdirSync(dirname(join(cwd, path)), { recursive: true });
      fs.writeFileSync(join(cwd, path), text);
    }
    const env = {
      PATH: optionsOn(versions[0]!).env.PATH,
      HOME: join(cwd, 'home'),
      YARN_ENABLE_TELEMETRY: '0',
      ...Object.fromEntries(filled(set)),
    };
    const run = execa({ cwd, env, extendEnv: false, stdin: 'ignore', reject: false });
    const yarn = join(folder, kind, 'package/bin/yarn.js');
    if (kind === 'berry') await run('node', [yarn, 'install']);
    requests.length = 0;
    const command = by === 'yarn' ? [yarn, 'run', 'dsp'] : [launcher];
    return run('node', [...command, '--version']);
  }

  const npmrc = { '.npmrc': 'registry=@/npmrc' };
  const yarnrc = { '.yarnrc': 'registry "@/yarnrc"' };
  const berry = (...lines: string[]): Texts => ({
    ...npmrc,
    '.yarnrc.yml': ['npmRegistryServer: "@/berry"', ...lines].join('\n'),
  });

  test.each<[keyof typeof yarns, string, Texts, Texts?]>([
    ['classic', 'yarnrc', yarnrc],
    ['classic', 'home', { 'home/.yarnrc': 'registry "@/home"' }],
    ['classic', 'npmrc', { ...yarnrc, ...npmrc }],
    ['classic', 'variable', { ...yarnrc, ...npmrc }, { YARN_REGISTRY: '@/variable' }],
    ['berry', 'berry', berry('npmAuthToken: only-for-publishing')],
    ['berry', 'home', { ...npmrc, 'home/.yarnrc.yml': 'npmRegistryServer: "@/home"' }],
    ['berry', 'variable', berry(), { YARN_NPM_REGISTRY_SERVER: '@/variable' }],
    ['berry', 'berry Basic YTpi', berry('npmAlwaysAuth: true', 'npmAuthIdent: "a:b"')],
    [
      'berry',
      'berry Bearer secret',
      berry('npmRegistries: { "@/berry": { npmAlwaysAuth: true, npmAuthToken: "${TOKEN:-x}" } }'),
      { TOKEN: 'secret' },
    ],
  ])('with Yarn %s, the request goes to %s', async (kind, expected, files, variables = {}) => {
    for (const by of ['yarn', 'npx'] as const) {
      const { stderr } = await start(kind, by, files, variables);
      expect([...new Set(requests)], `${by}: ${stderr}`).toEqual([expected]);
    }
  });

  test("dsp runs on the Node from Yarn's registry", async () => {
    const files = { ...npmrc, '.yarnrc.yml': 'npmRegistryServer: "@/mirror"' };
    const { stdout, stderr } = await start('berry', 'yarn', files, {});
    expect(stdout, stderr).toContain(`node-v${pinnedNodeVersion}`);
    expect([...new Set(requests)]).toEqual(['mirror']);
  });

  test("a project of another package manager ignores Yarn's settings", async () => {
    const files = { ...npmrc, 'pnpm-lock.yaml': '' };
    await start('classic', 'npx', files, { YARN_REGISTRY: '@/variable' });
    expect([...new Set(requests)]).toEqual(['npmrc']);
  });
});
