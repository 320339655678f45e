/**
 * `dsp explore` on recorded traffic: from a test command, from a HAR file, and in a regression
 * test.
 */
import { once } from 'node:events';
import { cpSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { exploreDetailsOf } from '../../src/core/findings/explore.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { hasDatabases } from '../support/database-project.ts';
import { hasNetworks } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const full = { tags: 'full', timeout: 400_000 };
const tests = ['--', 'node', 'api-tests.mjs'];
const fields = 'PATCH /notes/*+fields';
const moved = 'PATCH /notes/*+POST /notes/*/pin';

let project: OwnProject;
beforeEach(async () => {
  project = await ownProject(['pg']);
  cpSync('test/fixtures/notebook', project.folder, { recursive: true });
  return () => {
    vi.unstubAllEnvs();
    project[Symbol.dispose]();
  };
});

async function verdictOf(status: number, command: string, ...args: string[]): Promise<VerdictFile> {
  const { exitCode, stdout, stderr } = await project.dsp(command, '--json', '--quiet', ...args);
  expect(exitCode, stderr + stdout.slice(0, 3000)).toBe(status);
  return JSON.parse(stdout) as VerdictFile;
}

const read = (name: string): string => readFileSync(join(project.folder, name), 'utf8');

function subjectsOf({ findings }: VerdictFile): string[] {
  const all = findings.flatMap((finding) => exploreDetailsOf(finding) ?? []);
  return [...new Set(all.flatMap(({ subject, alsoIn }) => alsoIn.concat(subject.id)))].toSorted();
}

function allResults(): string {
  const files = readdirSync(join(project.folder, 'results'), {
    recursive: true,
    withFileTypes: true,
  });
  return files
    .filter((file) => file.isFile())
    .map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8'))
    .join('\n');
}

describe.runIf(hasDatabases() && hasNetworks)('a test command', full, () => {
  test('shows a lost edit that no test contains, and its regression test needs no recording', async () => {
    const found = await verdictOf(1, 'explore', '--depth', 'first', ...tests);
    expect(new Set(found.findings.map(({ type, title }) => `${type} ${title}`))).toEqual(
      new Set(['reverted-update notes']),
    );
    expect(subjectsOf(found)).toEqual([moved, fields]);
    expect(exploreDetailsOf(found.findings[0]!)).toMatchObject({
      replay: `npx dsp explore --only '${fields}' -- node api-tests.mjs`,
    });
    const replayed = await project.dsp('replay');
    expect([replayed.exitCode, replayed.stderr]).toEqual([
      64,
      expect.stringContaining('only if you name it'),
    ]);

    rmSync(join(project.folder, 'api-tests.mjs'));
    const origin = found.recheck.split(' ').at(-1)!;
    const withoutPassword = await verdictOf(2, 'shrink', origin);
    expect(withoutPassword.summary).toContain('set DSP_SECRET_PASSWORD_1');
    vi.stubEnv('DSP_SECRET_PASSWORD_1', 'opensesame');
    expect(subjectsOf(await verdictOf(1, 'shrink', origin))).toEqual([fields]);
    const regression = read('results/latest/regression.test.ts');
    expect(regression.match(/(?<="endpoint":")[^"]+/g)).toEqual([
      'POST /login',
      'POST /notes',
      'PATCH /notes/*',
    ]);
    expect(allResults()).not.toMatch(/opensesame|secret7/);
  });

  test('has its secret arguments hidden, and its run opens without the whole requests', async () => {
    // Only a request shows that the second one is a secret.
    const secrets = ['--api-key=madeUpKey7', 'madeUpKey8'];
    const use = 'await fetch(`${process.env.BASE_URL}/notes?api_key=madeUpKey8`);';
    project.write('api-tests.mjs', `console.log(process.argv);\n${read('api-tests.mjs')}${use}`);
    const { exitCode, stdout, stderr } = await project.dsp(
      'explore',
      '--depth',
      'first',
      ...tests,
      ...secrets,
    );
    expect(exitCode, stderr).toBe(1);
    expect(stdout + stderr + allResults()).not.toMatch(/madeUpKey|opensesame/);
    expect(stderr).toContain("the whole requests in this run's requests.json may hold secrets");

    rmSync(join(project.folder, 'results/latest/requests.json'));
    expect((await project.dsp('check', 'results/latest')).exitCode).toBe(1);
    expect((await project.dsp('shrink', 'results/latest')).stderr).toContain('do not upload');
    const pasted = await project.dsp('explore', ...tests, '--api-key=[secret-1]');
    expect([pasted.exitCode, pasted.stderr]).toEqual([64, expect.stringContaining('secret back')]);
  });

  test('passes the correct twin, and lists what it has not tested', async () => {
    const { exploration } = await verdictOf(0, 'explore', '--option', 'fixed=true', ...tests);
    expect(
      exploration!.traffic!.endpoints.map(({ status, endpoint }) => `${status} ${endpoint}`),
    ).toEqual([
      'tested PATCH /notes/*',
      'no-change POST /login',
      'no-change POST /logout',
      'tested POST /notes',
      'not-tested POST /notes/*/export',
      'tested POST /notes/*/pin',
      'not-recorded DELETE /notes/*',
    ]);
    expect(read('results/latest/summary.md')).toContain('tested 3 of 4 writing endpoints');
  });

  test('is explored although it fails, and no gate excuses that failure', async () => {
    project.write('api-tests.mjs', `${read('api-tests.mjs')}\nprocess.exit(3);`);
    const flags = ['--depth', 'first', '--only', fields];
    const found = await verdictOf(1, 'explore', ...flags, ...tests);
    expect(found.error).toContain('failed with exit status 3');
    const lenient = ['--option', 'fixed=true', '--fail-on', 'invalid'];
    const twin = await verdictOf(64, 'explore', ...flags, ...lenient, ...tests);
    expect(twin.exploration!.coverage[0]!.tried).toBeGreaterThan(0);
    expect((await project.dsp('check')).exitCode).not.toBe(0);
  });

  test.each([
    ['process.exit(3)', 'failed with exit status 3'],
    ['', 'sent no HTTP request to BASE_URL'],
  ])('gives no verdict if it is %j', async (script, cause) => {
    project.write('api-tests.mjs', script);
    const { exitCode, stderr, stdout } = await project.dsp('explore', '--quiet', ...tests);
    expect([exitCode, stderr + stdout]).toEqual([64, expect.stringContaining(cause)]);
  });
});

describe.runIf(hasDatabases() && hasNetworks)('a HAR file', full, () => {
  test('replays with new ids, only to the started system, and its findings stay known', async () => {
    expect((await project.dsp('record', ...tests)).exitCode).toBe(0);
    let connections = 0;
    await using bystander = createServer((socket) => (connections++, socket.destroy()));
    await once(bystander.listen(0, '127.0.0.1'), 'listening');
    const { port } = bystander.address() as AddressInfo;
    project.write(
      'traffic.har',
      read('traffic.har').replaceAll(/127\.0\.0\.1:\d+/g, `127.0.0.1:${port}`),
    );

    const found = await verdictOf(1, 'explore', '--depth', 'first', '--traffic', 'traffic.har');
    expect(found.exploration!.traffic).toMatchObject({ requests: 8, replayed: 8 });
    expect(connections).toBe(0);
    expect(allResults()).not.toMatch(/opensesame|secret7/);
    expect((await project.dsp('known')).exitCode).toBe(0);
    const again = await verdictOf(0, 'explore', '--known', 'known.txt', '--only', moved, ...tests);
    expect(subjectsOf(again)).toEqual([moved]);

    project.write('traffic.har', read('traffic.har').replaceAll('opensesame', 'outdated'));
    const stale = await verdictOf(2, 'explore', '--traffic', 'traffic.har');
    expect(stale.summary).toContain('only 0 of 8 recorded writes replay');
  });
});
