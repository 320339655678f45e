/** The ways to install of docs/start/install.md: a linked clone, a git URL, the packed file. */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { hasDatabases } from '../support/database-project.ts';
import { fromCache, gitUrlIn, packInto, pinVersions } from '../support/npm.ts';
import { blocksOf, runLine } from '../support/walkthrough.ts';

const root = join(import.meta.dirname, '../..');
const modules = join(root, 'node_modules');
const canSimulate = hasDatabases();

/** A stock database becomes ready only if the configuration imports the running copy of dsp. */
const config = `
import { once } from 'node:events';
import { connect } from 'node:net';
import { defineConfig, defineSystem, defineWorkload, redis } from 'dsp-harness';
import { always } from 'dsp-harness/assert';

const system = defineSystem({ roles: { db: redis() } });
const ping = defineWorkload({
  system,
  checks: [],
  actions: {
    async ping({ nodes }) {
      const socket = connect(nodes.db.port, nodes.db.host);
      socket.write('PING\\r\\n');
      const [reply] = await once(socket, 'data').finally(() => socket.destroy());
      always(String(reply).startsWith('+PONG'), 'Redis replies');
    },
  },
});
export default defineConfig({ systems: { cache: system }, workloads: { ping }, seed: '1' });
`;

const regressionTest = `
import { replayPlan } from 'dsp-harness';
import plan from './results/latest/plan.json' with { type: 'json' };
test('replays', async () => expect(await replayPlan(plan)).toMatchObject({ verdict: 'valid' }), 0);
`;

let folder: string;
beforeAll(() => void (folder = fs.mkdtempSync(join(tmpdir(), 'dsp-installation-'))));
afterAll(() => fs.rmSync(folder, { recursive: true }));

/** Returns a new project in which npm has installed `source`. */
async function install(source: string): Promise<string> {
  const cwd = fs.mkdtempSync(join(folder, 'project-'));
  fs.writeFileSync(join(cwd, 'dsp.config.mts'), config);
  pinVersions(cwd);
  // Optional add-ons would be compiled or downloaded by their install scripts.
  const { allowScripts } = JSON.parse(fs.readFileSync(join(root, 'package.json'), 'utf8')) as {
    allowScripts: object;
  };
  fs.writeFileSync(join(cwd, 'package.json'), JSON.stringify({ allowScripts }));
  const env = { ...fromCache, npm_config_strict_allow_scripts: 'false' };
  await execa('npm', ['install', '--save-dev', source], { cwd, env });
  return cwd;
}

const node = (cwd: string, program: string, words: string, ...more: readonly string[]) =>
  execa(process.execPath, [program, ...words.split(' '), ...more], { cwd, stdin: 'ignore' });

const dsp = (project: string, words: string) => node(project, 'node_modules/.bin/dsp', words);

async function expectSimulation(project: string): Promise<void> {
  const flags = '--system cache --workload ping --runtime sim --nemesis none --time-limit 2';
  const { stdout } = await dsp(project, `test ${flags} --json`);
  expect(JSON.parse(stdout)).toMatchObject({ verdict: 'valid' });
  expect(fs.readFileSync(join(project, 'results/latest/report.html'), 'utf8')).toContain('<html');
}

async function expectTypes(project: string): Promise<void> {
  const flags = 'dsp.config.mts --noEmit --strict --skipLibCheck --module nodenext --types node';
  const tsc = join(modules, 'typescript/bin/tsc');
  const { stdout } = await node(project, tsc, flags, '--typeRoots', join(modules, '@types'));
  expect(stdout).toBe('');
}

describe('the path of a clone', () => {
  let clone: string;
  let project: string;
  beforeAll(async () => {
    clone = join(folder, 'clone');
    const parts = 'package.json bin dist src nodes workloads checkers nemeses scripts';
    for (const part of parts.split(' '))
      fs.cpSync(join(root, part), join(clone, part), { recursive: true });
    fs.symlinkSync(modules, join(clone, 'node_modules'));
    project = await install(clone);
  });

  function appendToClone(path: string, code: string): Disposable {
    const original = fs.readFileSync(join(clone, path), 'utf8');
    fs.appendFileSync(join(clone, path), code);
    return { [Symbol.dispose]: () => fs.writeFileSync(join(clone, path), original) };
  }

  test('has types', () => expectTypes(project));

  test('runs its build until a source is edited', async () => {
    using _build = appendToClone('dist/src/cli/main.js', `\nconsole.log('the build');`);
    expect((await dsp(project, '--version')).stdout).toContain('the build');
    using _source = appendToClone('src/cli/main.ts', `console.log('the sources');`);
    expect((await dsp(project, '--version')).stdout).toContain('the sources');
  });

  test.runIf(canSimulate)('simulates a database, also under Vitest', async () => {
    await expectSimulation(project);
    fs.writeFileSync(join(project, 'replay.test.mjs'), regressionTest);
    const { stdout } = await node(project, join(modules, 'vitest/vitest.mjs'), 'run --globals');
    expect(stdout).toContain('1 passed');
  });

  test.runIf(canSimulate)('after an edit, gives the configuration the sources too', async () => {
    using _source = appendToClone('src/index.ts', '\n');
    using _build = appendToClone('dist/src/index.js', `\nthrow new Error('stale build');`);
    await expectSimulation(project);
  });
});

/** Runs the commands of a section of the page, in a new project with the packed file. */
async function follow(heading: string, files: Readonly<Record<string, string>>): Promise<string> {
  const project = fs.mkdtempSync(join(folder, 'project-'));
  for (const [name, text] of Object.entries(files)) fs.writeFileSync(join(project, name), text);
  await packInto(project);
  pinVersions(project);
  const { lines } = blocksOf('docs/start/install.md').find(({ section }) => section === heading)!;
  const [installation, ...others] = lines;
  await runLine(installation!, project);
  fs.rmSync(join(project, 'package-lock.json'));
  for (const line of others) await runLine(line, project);
  return project;
}

const slow = { timeout: 900_000 };

test.runIf(canSimulate).each([
  [
    'the packed file',
    () => follow('With a package.json', { 'package.json': '{}', 'dsp.config.mts': config }),
  ],
  ['a git URL', async () => install(await gitUrlIn(folder))],
])('%s has types and simulates a database', slow, async (_, installed) => {
  const project = await installed();
  await expectTypes(project);
  await expectSimulation(project);
});

test.runIf(canSimulate)(
  'a project needs no package.json, and neither does its CI job',
  slow,
  async () => {
    const project = await follow('Without a package.json', { 'go.mod': 'module shop\n' });
    await expectTypes(project);
    const job = fs.readFileSync(join(project, '.github/workflows/dsp.yml'), 'utf8');
    await runLine(/npm install.*/.exec(job)![0], project);
    fs.writeFileSync(join(project, 'dsp.config.mts'), config);
    await expectSimulation(project);
    expect(fs.globSync('package*.json', { cwd: project })).toEqual([]);
  },
);
