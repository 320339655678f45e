/** A service with PostgreSQL and Redis from one Compose file, from `dsp init` to a verdict. */
import { cpSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { hasProgram, isAvailable } from '../support/needs.ts';
import { hasNetworks } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const initdb = '/usr/lib/postgresql/*/bin/initdb';
const canRun =
  hasNetworks &&
  hasProgram('redis', 'redis-server') &&
  isAvailable('postgresql', globSync(initdb).length > 0 ? undefined : `${initdb} is missing`);

const filledIn = `  actions: { put: ({ http, id }) => http.post('/put', { key: id, value: id }) },
  once: { put: ({ http }) => http.post('/keys', {}),`;

let project: OwnProject;
beforeAll(async () => {
  project = await ownProject([]);
  cpSync(new URL('../fixtures/compose/shop', import.meta.url), project.folder, { recursive: true });
  await project.dsp('init');
  const [config = ''] = globSync('dsp.config.*', { cwd: project.folder });
  const written = readFileSync(join(project.folder, config), 'utf8');
  project.write(config, written.replace(/ {2}actions: \{[^]*?once: \{/, filledIn));
});
afterAll(() => project[Symbol.dispose]());

test.runIf(canRun)('it runs as processes, and the keys without effect are named', async () => {
  const flags = '--nemesis kill --option kill.target=db --calm-seconds 1 --time-limit 6 --json';
  const { stdout, stderr } = await project.dsp('test', ...flags.split(' '));
  expect(stderr).toContain('compose.yaml: ignored in api: mem_limit\n');
  // On a slow host the kill may come too late, which makes only availability unknown.
  const { checks, verdict, summary } = JSON.parse(stdout) as VerdictFile;
  expect(verdict, summary).toMatch(/^(valid|unknown)$/);
  expect(checks.find(({ checker }) => checker === 'once')?.verdict).toEqual({ verdict: 'valid' });
});

test('a mistake in the file gets one sentence, and exit status 64', async () => {
  const text = readFileSync(join(project.folder, 'compose.yaml'), 'utf8');
  project.write('compose.yaml', text.replace('depends_on: [db]', 'depends_on: [database]'));
  const { stderr, exitCode } = await project.dsp('test');
  expect(stderr).toMatch(
    /^dsp: compose\.yaml: services\.migrate depends on database, which is not/,
  );
  expect(exitCode).toBe(64);
});
