/** `dsp record` with a real service and database. Its refusals are in `usage-errors`. */
import { cpSync, existsSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { installedPaths } from '../../src/core/host/installed.ts';
import { groupState } from '../../src/runtimes/supervisor/group.ts';
import { entriesIn } from '../../src/services/traffic/har/har.fixture.ts';
import { launcher, nothingLeft, runningWith } from '../support/dsp.ts';
import { isAvailable } from '../support/needs.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const hasPostgres = isAvailable(
  'postgresql',
  installedPaths('initdb').length > 0 ? undefined : 'initdb is missing',
);
const full = { tags: 'full' };
const waiting = { timeout: 200_000, interval: 50 };

const config = `
import { defineConfig, defineSystem, postgres } from 'dsp-harness';
const api = {
  command: () => ['node', 'server.mjs'],
  ports: { client: 3000 },
  probe: 'http',
  dependsOn: ['db'],
  environment: ({ nodes, listenHost }) => ({ DATABASE_URL: nodes.db.url, HOST: listenHost }),
};
const seats = defineSystem({ roles: { db: postgres(), api }, clients: 'api' });
export default defineConfig({ systems: { seats }, system: 'seats' });
`;

const apiTests = `
import pg from 'pg';
const db = new pg.Pool({ connectionString: process.env.DATABASE_URL });
await db.query('CREATE TABLE seats (id int, guest int, sold int); INSERT INTO seats VALUES (1)');
await db.end();
await fetch(process.env.BASE_URL + '/login');
await fetch(process.env.BASE_URL + '/1/7', { method: 'POST' });
process.exitCode = Number(process.argv[2]);
`;

let project: OwnProject;
beforeAll(async () => {
  project = await ownProject(['pg']);
  cpSync('test/fixtures/seats/server.mjs', join(project.folder, 'server.mjs'));
  project.write('dsp.config.mjs', config);
  project.write('api-tests.mjs', apiTests);
  await execa('git', ['init', '-q'], { cwd: project.folder });
  return () => project[Symbol.dispose]();
});
beforeEach(() => rmSync(inProject('traffic.har'), { force: true }));

const inProject = (name: string): string => join(project.folder, name);

const linesIn = async (name: string): Promise<string[]> =>
  (await entriesIn(inProject(name))).map(
    ({ request, response }) => `${request.method} ${request.target} ${response.status}`,
  );

/** Starts `dsp record`, and resolves once its output matches. */
async function startRecording(args: readonly string[], ready: RegExp) {
  const child = execa(process.execPath, [launcher, 'record', ...args], {
    cwd: project.folder,
    reject: false,
    all: true,
  });
  let output = '';
  child.all.on('data', (chunk) => (output += String(chunk)));
  return { child, match: (await vi.waitUntil(() => ready.exec(output), waiting))[0] };
}

describe.runIf(hasPostgres)('dsp record', () => {
  test("writes the requests of a project's tests, and leaves no results", full, async () => {
    const { exitCode, stdout, stderr } = await project.dsp(
      'record',
      '--',
      'node',
      'api-tests.mjs',
      '0',
    );
    expect(exitCode, stderr).toBe(0);
    expect(stdout).toContain('recorded 2 requests with 1 write in traffic.har');
    expect(stdout).toMatch(/passwords and tokens.*git does not ignore it/);
    expect(stdout).toMatch(/next: npx dsp explore --traffic traffic\.har$/);
    expect(await linesIn('traffic.har')).toEqual(['GET /login 200', 'POST /1/7 201']);
    expect(statSync(inProject('traffic.har')).mode & 0o777).toBe(0o600);
    expect(existsSync(inProject('results'))).toBe(false);
    expect(stderr + stdout).not.toContain('replace');
  });

  test('says before and afterwards that it replaces a file', full, async () => {
    project.write('traffic.har', 'earlier');
    const { exitCode, stdout, stderr } = await project.dsp(
      'record',
      '--',
      'node',
      'api-tests.mjs',
      '0',
    );
    expect(exitCode, stderr).toBe(0);
    expect(stderr).toMatch(/traffic\.har exists, and this recording will replace it.*starting/s);
    expect(stdout).toContain('replaced the earlier traffic.har');
    expect(await linesIn('traffic.har')).toHaveLength(2);
  });

  test('keeps the requests of failed tests beside the earlier recording', full, async () => {
    project.write('traffic.har', 'earlier');
    const { exitCode, stderr } = await project.dsp('record', '--', 'node', 'api-tests.mjs', '3');
    expect(exitCode, stderr).toBe(64);
    expect(stderr).toContain('failed with exit status 3');
    expect(readFileSync(inProject('traffic.har'), 'utf8')).toBe('earlier');
    expect(await linesIn('traffic.incomplete.har')).toHaveLength(2);
  });

  test('stops a service that accepts a write without its database', full, async () => {
    project.write('elsewhere.mjs', config.replace('server.mjs', 'no-database.mjs'));
    project.write(
      'no-database.mjs',
      `import { createServer } from 'node:http';
      createServer((_, response) => response.end()).listen(3000, process.env.HOST);`,
    );
    const writes = "for (;;) await fetch(process.env.BASE_URL, { method: 'POST' })";
    const args = ['record', '--config', 'elsewhere.mjs', '--', 'node', '-e', writes];
    const { exitCode, stdout, stderr } = await project.dsp(...args);
    expect(exitCode, stderr).toBe(64);
    expect(stderr).toContain('without using a database that dsp started');
    expect(stdout).toContain('incomplete recording of 1 request');
  });

  test('keeps the log of a service that does not start', full, async () => {
    project.write('broken.mjs', config.replace('server.mjs', 'missing.mjs'));
    const { exitCode, stderr } = await project.dsp('record', '--config', 'broken.mjs');
    expect(exitCode, stderr).toBe(69);
    expect(readFileSync(/\S+stderr\.log/.exec(stderr)![0], 'utf8')).toContain('missing.mjs');
  });

  test('records until Ctrl-C without a command', full, async () => {
    const { child, match: url } = await startRecording([], /http:\S+(?= until Ctrl-C)/);
    await fetch(`${url}/login`);
    child.kill('SIGINT');
    const { exitCode, all } = await child;
    expect(exitCode, all).toBe(0);
    expect(await linesIn('traffic.har')).toEqual(['GET /login 200']);
  });

  test('leaves nothing after kill -9', full, async () => {
    const command = ['--', 'sh', '-c', 'sleep 600 & echo pid $!; wait'];
    const { child, match: pid } = await startRecording(command, /(?<=pid )\d+(?=\n)/);
    const record = await runningWith(tmpdir(), 2);
    child.kill('SIGKILL');
    await nothingLeft(record);
    await vi.waitUntil(() => groupState(Number(pid)) === 'gone', waiting);
    await vi.waitUntil(() => !existsSync(dirname(record.folder)), waiting);
    expect(existsSync(inProject('traffic.har'))).toBe(false);
  });
});
