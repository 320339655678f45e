/**
 * The package as its users get it: packed, installed in an empty project elsewhere, and run by
 * `npx`. Nothing of this checkout is in reach there.
 */
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { installedPaths } from '../../src/core/host/installed.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dockerForTests } from '../support/docker.ts';
import { filesIn } from '../support/document.ts';
import { isAvailable } from '../support/needs.ts';
import { fromCache, packInto, pinVersions } from '../support/npm.ts';

const full = { tags: 'full' };

const root = fileURLToPath(new URL('../..', import.meta.url));
const { devDependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
  devDependencies: { express: string };
};

const docker = await dockerForTests();
let project: string;
let packed: readonly string[];

beforeAll(async () => {
  project = mkdtempSync(join(tmpdir(), 'dsp-package-'));
  const tarball = await packInto(project);
  const { stdout } = await execa('tar', ['-tzf', tarball], { lines: true });
  packed = stdout.map((path) => path.slice('package/'.length));
  // npm here passes its strictness on: a user who is as strict says no to the optional parts of
  // others, and dsp does without.
  const allowScripts = {
    ssh2: false,
    'cpu-features': false,
    'msgpackr-extract': false,
    protobufjs: false,
  };
  writeFileSync(join(project, 'package.json'), JSON.stringify({ allowScripts }));
  pinVersions(project);
  const { express } = devDependencies;
  const packages = [tarball, `express@${express}`];
  // The flag turns each EBADENGINE warning into an error.
  await inProject('npm', 'install', '--engine-strict', ...packages);
});

afterAll(() => rmSync(project, { recursive: true, force: true }));

/** With the PATH of a login shell: nothing of this checkout's node_modules. */
const inProject = (command: string, ...args: readonly string[]) =>
  execa(command, args, {
    cwd: project,
    env: {
      ...fromCache,
      PATH: outsidePath(),
      CI: 'true',
      DSP_IMAGE: process.env['DSP_IMAGE'] ?? '',
    },
    stdin: 'ignore',
  });

const outsidePath = (): string =>
  (process.env['PATH'] ?? '')
    .split(':')
    .filter((folder) => !folder.includes('node_modules'))
    .join(':');

/** CommonJS, as `npm init` has it. Each node has data of its own. */
const expressServer = `
const express = require('express');
const data = new Map();
express()
  .use(express.json({ type: () => true }))
  .get('/', (_, response) => response.json({ leader: process.env.PRIMARY }))
  .post('/', ({ body: { call, key, value } }, response) =>
    response.json(call === 'get' ? (data.get(key) ?? null) : data.set(key, value).size > 0),
  )
  .listen(8080, process.env.HOST);
`;

describe('the packed package', () => {
  test('holds no TypeScript that Node would refuse, no tests, and its licence', () => {
    const sources = packed
      .filter((path) => path.endsWith('.ts') && !path.endsWith('.d.ts'))
      .filter((path) => !path.startsWith('examples/'));
    const tests = packed.filter((path) => /\.(test|fixture)\.|^(test|bench)\//.test(path));
    expect({ sources, tests }).toEqual({ sources: [], tests: [] });
    expect(packed).toEqual(
      expect.arrayContaining(['LICENSE', 'README.md', 'bin/dsp.js', 'container/entrypoint']),
    );
  });

  test('has the examples, and nothing of their runs and installed packages', () => {
    const examples = packed.filter((path) => path.startsWith('examples/'));
    expect(examples).toContain('examples/postgresql/dsp.config.ts');
    expect(examples.filter((path) => /node_modules|results/.test(path))).toEqual([]);
  });

  test('checks a history file without loading a library besides those of every command', () => {
    const chunks = packed.filter((path) => /\/shared\/(start|check)-oclif\.js$/.test(path));
    expect(chunks).toEqual(['dist/src/shared/start-oclif.js']);
  });

  test('has a mail server without relative imports, because containers mount it alone', () => {
    const program = join(
      project,
      'node_modules/dsp-harness/dist/src/services/databases/mail-main.js',
    );
    const imports = readFileSync(program, 'utf8').match(/^import .*/gm);
    expect(imports).toContainEqual(expect.stringContaining('"smtp-server"'));
    expect(imports).not.toContainEqual(expect.stringContaining('".'));
  });

  test("has help and completion without oclif's packages", async () => {
    expect(existsSync(join(project, 'node_modules/@oclif'))).toBe(false);
    expect((await inProject('npx', 'dsp', 'help', 'check')).stdout).toContain('--checker');
    const cache = `XDG_CACHE_HOME=${join(project, 'cache')}`;
    await inProject('env', cache, 'npx', 'dsp', 'autocomplete', 'bash');
    const script = join(project, 'cache/dsp/autocomplete/functions/bash/dsp.bash');
    expect(readFileSync(script, 'utf8')).toMatch(/^check .*--checker/m);
  });

  test('runs the main job to its verdict', async () => {
    const args = ['test', '--nemesis', 'partition', '--time-limit', '5', '--json'];
    const { stdout } = await inProject('npx', 'dsp', ...args);
    expect(JSON.parse(stdout) as VerdictFile).toMatchObject({ verdict: 'valid' });
    expect(readFileSync(join(project, 'results/latest/report.html'), 'utf8')).toContain('<html');
  });

  test.runIf(docker)('runs its nodes in containers', full, async () => {
    const args = ['test', '--nemesis', 'kill', '--time-limit', '5', '--runtime', 'docker'];
    const { stdout } = await inProject('npx', 'dsp', ...args, '--json');
    expect(JSON.parse(stdout) as VerdictFile).toMatchObject({ verdict: 'valid' });
  });

  test('simulates a service with its npm packages, and finds its stale reads', async () => {
    writeFileSync(join(project, 'server.js'), expressServer);
    writeFileSync(
      join(project, 'dsp.config.mts'),
      filesIn('docs/guides/your-own-system.md')('dsp.config.ts').replace('server.mjs', 'server.js'),
    );
    const args = ['test', '--config', 'dsp.config.mts', '--runtime', 'sim', '--time-limit', '3'];
    const run = inProject('npx', 'dsp', ...args, '--nodes', '2', '--json');
    const { stdout } = await run.catch((failed: unknown) => failed as { stdout: string });
    expect(JSON.parse(stdout)).toMatchObject({ verdict: 'invalid', kind: 'safety' });
  });

  test('reads a dsp.config.ts that imports it', async () => {
    const config = `import { defineConfig } from 'dsp-harness';\nexport default defineConfig({ nodes: 3 });\n`;
    writeFileSync(join(project, 'dsp.config.ts'), config);
    const { stdout } = await inProject('npx', 'dsp', 'test', '--dry-run');
    expect(JSON.parse(stdout)).toMatchObject({ nodes: 3 });
  });
});

const whyNoPostgres = installedPaths('initdb').length > 0 ? undefined : 'initdb is missing';

test.runIf(isAvailable('postgresql', whyNoPostgres))(
  'it explores a service',
  { tags: 'full' },
  async () => {
    cpSync('test/fixtures/seats/server.mjs', join(project, 'server.mjs'));
    cpSync('test/fixtures/seats/dsp.config.ts', join(project, 'seats.config.ts'));
    const flags = ['--config', 'seats.config.ts', '--option', 'mode=fixed'];
    const { stdout } = await inProject('npx', 'dsp', 'explore', ...flags);
    expect(stdout).toMatch(/^valid: tried [1-9]/);
  },
);
