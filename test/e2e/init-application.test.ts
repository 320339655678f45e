/** From `dsp init` to a verdict, for an application with a migration, a login and links. */
import { cpSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { isAvailable } from '../support/needs.ts';
import { hasNetworks } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const initdb = '/usr/lib/postgresql/*/bin/initdb';
const canRun =
  hasNetworks &&
  isAvailable('postgresql', globSync(initdb).length > 0 ? undefined : `${initdb} is missing`);

const service = `  api:
    build: .
    environment: { PORT: 3000, DATABASE_URL: 'postgres://notes:local-only@db/notes' }
`;

async function initialised(
  services: string,
  apiTest?: string,
): Promise<[OwnProject, config: string]> {
  const project = await ownProject(['pg']);
  const read = (file: string): string => readFileSync(join(project.folder, file), 'utf8');
  cpSync(new URL('../fixtures/openapi/notes', import.meta.url), project.folder, {
    recursive: true,
  });
  const scripts = { 'db:migrate': 'node server.mjs migrate', 'test:api': 'node api.test.js' };
  if (apiTest !== undefined) project.write('api.test.js', apiTest);
  project.write('package.json', JSON.stringify({ name: 'notes', type: 'module', scripts }));
  project.write('Dockerfile', 'FROM node:26\nWORKDIR /app\nCOPY . .\nCMD ["node", "server.mjs"]\n');
  project.write('compose.yaml', read('compose.yaml') + services);
  await project.dsp('init');
  return [project, read('dsp.config.ts').replaceAll('FILL-IN', 'demo')];
}

async function verdictsWith(services: string): Promise<unknown[]> {
  const [opened, config] = await initialised(services);
  using project = opened;
  project.write('dsp.config.ts', config.replace('// addNote', 'addNote'));
  expect(await project.typeErrors('dsp.config.ts')).toBe('');
  const flags = '--nemesis none --concurrency 2 --time-limit 2 --json';
  const { stdout, stderr } = await project.dsp('test', ...flags.split(' '));
  expect(stdout, stderr).toContain('"checks"');
  const { checks } = JSON.parse(stdout) as VerdictFile;
  return ['actions', 'once'].map((name) => checks.find(({ checker }) => checker === name)?.verdict);
}

const valid = { verdict: 'valid' };

test.runIf(canRun)('an application beside a Compose file needs only its credentials', async () => {
  expect(await verdictsWith('')).toEqual([valid, valid]);
});

test.runIf(canRun)(
  'dsp explore finds a name that is taken twice, with only the login filled in',
  { tags: 'full' },
  async () => {
    const [opened, config] = await initialised('');
    using project = opened;
    project.write('dsp.config.ts', config);
    const { stdout, stderr, exitCode } = await project.dsp('explore');
    expect(stdout, stderr).toMatch(/^invalid .*addLabel and addLabel/m);
    expect(exitCode).toBe(1);
  },
);

const apiTest = `const base = process.env.NOTES_URL ?? 'http://localhost:3000';
async function post(path, body, headers) {
  const response = await fetch(base + path, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...headers },
    body: JSON.stringify(body),
  });
  if (!response.ok) throw new Error(path + ': ' + response.status);
  return response.json();
}
const { token } = await post('/login', { user: 'demo', password: 'demo' });
await post('/labels', { title: 'urgent' }, { authorization: 'Bearer ' + token });
`;

test.runIf(canRun)(
  "dsp explore finds it from the project's API test, with nothing filled in",
  { tags: 'full' },
  async () => {
    const [opened] = await initialised('', apiTest);
    using project = opened;
    expect(await project.typeErrors('dsp.config.ts')).toBe('');
    const { stdout, stderr, exitCode } = await project.dsp('explore', '--depth', 'first');
    expect(stdout, stderr).toMatch(/^invalid .*POST \/labels/m);
    expect(exitCode).toBe(1);
  },
);

test.runIf(canRun)(
  'a service of the Compose file is migrated first',
  { tags: 'full' },
  async () => {
    expect(await verdictsWith(service)).toEqual([valid, valid]);
  },
);
