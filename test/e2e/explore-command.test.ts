/** `dsp explore` with the commands and files around it. Its refusals are in `usage-errors`. */
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { installedPaths } from '../../src/core/host/installed.ts';
import type { ExploreMarks } from '../../src/core/model/explore.ts';
import { readHistory } from '../../src/store/read-history.ts';
import { readVerdict } from '../../src/store/read-run.ts';
import { builtPackage } from '../support/built.ts';
import { dockerForTests, imagesForTests, leftInDocker } from '../support/docker.ts';
import { launcher, nothingLeft, runningWith } from '../support/dsp.ts';
import { serviceImage } from '../support/ledger-project.ts';
import { installLocked } from '../support/locked-packages.ts';
import { isAvailable } from '../support/needs.ts';
import { asUser, hasUserNamespaces } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';
import { processesIn } from '../support/processes-in.ts';

const docker = await dockerForTests();
const hasPostgres = isAvailable(
  'postgresql',
  installedPaths('initdb').length > 0 ? undefined : 'initdb is missing',
);
const full = { tags: 'full' };

let project: OwnProject;
beforeAll(async () => {
  project = await ownProject(['pg', 'vitest']);
  cpSync('test/fixtures/seats', project.folder, { recursive: true });
  return () => project[Symbol.dispose]();
});

const latest = (name = ''): string => join(project.folder, 'results/latest', name);
const read = (name: string): string => readFileSync(latest(name), 'utf8');

async function expectStatus(status: number, command: string): Promise<string> {
  const { exitCode, stdout, stderr } = await project.dsp(...command.split(' '));
  expect(exitCode, stderr + stdout).toBe(status);
  return `${stderr}\n${stdout}`;
}

function coverage(): ExploreMarks['explore-ended']['coverage'] {
  const ended = [...readHistory(latest()).entries].find(({ f }) => f === 'explore-ended');
  return (ended!.value as ExploreMarks['explore-ended']).coverage;
}

describe.runIf(hasPostgres)('as processes', () => {
  test('finds a race, which dsp check confirms and --known excuses', async () => {
    const output = await expectStatus(1, 'explore --fail-on invalid,unknown');
    expect(output).toMatch(/^violation: book and book/m);
    expect(output).toMatch(/npx dsp explore --only '?book\+book'?$/m);
    expect(readVerdict(latest()).replay).toBe('npx dsp explore');
    expect(read('junit.xml')).toContain('<failure');
    expect(read('history.jsonl')).not.toContain('hunter2');
    expect(existsSync(latest('wire.jsonl'))).toBe(false);
    expect(await expectStatus(1, 'check latest')).toContain('book and book');

    project.write('known.txt', /invalid explore .*/.exec(output)![0]);
    expect(await expectStatus(0, 'explore --known known.txt')).toContain('gate passed');
    expect(read('junit.xml')).not.toContain('<failure');
  });

  test('passes the fix, with each subject in one shard', full, async () => {
    const subjects: string[] = [];
    for (const shard of ['1/2', '2/2']) {
      await expectStatus(0, `explore --option mode=fixed --shard ${shard}`);
      subjects.push(...coverage().map(({ subject }) => subject));
    }
    expect(subjects.toSorted()).toEqual(['book', 'book+book']);
  });

  test('a request that the action does not send is a usage error', full, async () => {
    expect(await expectStatus(64, 'explore --only book.2')).toContain('book+book');
  });

  test(
    'an error in the workload during the exploration is unknown, and fails any gate',
    full,
    async () => {
      const config = readFileSync('test/fixtures/seats/dsp.config.ts', 'utf8');
      const broken = config.replace('=> http.post', '=> ++calls > 2 ? http.pots() : http.post');
      project.write('broken.config.ts', `let calls = 0;\n${broken}`);
      const { exitCode, stdout } = await project.dsp(
        'explore',
        '--config',
        'broken.config.ts',
        '--fail-on',
        'invalid',
      );
      expect(stdout).toMatch(/^unknown.*error in the workload.*pots/);
      expect(exitCode).not.toBe(0);
    },
  );

  test('logs in again if the restart has ended the sessions', full, async () => {
    const config = readFileSync('test/fixtures/seats/dsp.config.ts', 'utf8')
      .replace('actions: {', "login: ({ http }) => http.get('/login'), $&")
      .replace('http.post(', "http.send('POST', ");
    project.write('login.config.ts', config);
    expect(await expectStatus(1, 'explore --config login.config.ts')).not.toContain('unknown');
  });

  test('a crash is a finding, and the other trials still run', full, async () => {
    expect(await expectStatus(1, 'explore --only book --option mode=crash')).toContain('exited');
    const { tried, planned } = coverage()[0]!;
    expect(tried).toBe(planned);
    expect(readVerdict(latest()).counts.faultsInstalled).toBe(0);
  });

  test(
    'the regression test fails with the bug or without a verdict, and passes with the fix',
    full,
    async () => {
      await expectStatus(1, 'explore');
      await expectStatus(1, 'shrink');
      const text = read('regression.test.ts');
      await expectStatus(1, 'replay');
      expect(coverage().map(({ subject }) => subject)).toEqual(['book+book']);
      const vitest = async (from = '', to = '') => {
        project.write('seats.test.ts', text.replace(from, to));
        const args = ['node_modules/vitest/vitest.mjs', 'run', 'seats.test.ts'];
        return execa(process.execPath, args, { cwd: project.folder, reject: false, all: true });
      };
      expect((await vitest()).all).toMatch(/AssertionError.*book and book/s);
      const cutShort = await vitest('"preemptions"', '"timeLimitSeconds": 0, "preemptions"');
      expect(cutShort.all).toContain('could not be judged');
      const fixed = await vitest('"options": {}', '"options": { "mode": "fixed" }');
      expect(fixed.exitCode, fixed.all).toBe(0);
    },
  );

  test.each(['SIGINT', 'SIGKILL'] as const)('%s leaves nothing running', full, async (signal) => {
    // The first failure makes the service hang, so the exploration cannot end by itself.
    const running = project.dsp(
      ...'explore --option mode=hang --recovery-bound-seconds 3000'.split(' '),
    );
    onTestFinished(() => void running.kill());
    let output = '';
    running.stderr.on('data', (chunk) => (output += String(chunk)));
    await vi.waitUntil(() => /\] \d+ of \d+ trials · book$/m.test(output), { timeout: 200_000 });
    const record = await runningWith(project.folder, 3);
    running.kill(signal);
    const { exitCode } = await running;
    await nothingLeft(record);
    await vi.waitUntil(() => processesIn(project.folder).length === 0, { timeout: 60_000 });
    // The race has been seen, but its confirmation waits for the end of the round.
    expect(await expectStatus(2, 'check latest')).toMatch(/^unknown/m);
    if (signal === 'SIGKILL') return;
    expect(exitCode).toBe(130);
    const { interrupted, findings } = readVerdict(latest());
    expect([interrupted, findings.map(({ type }) => type)]).toEqual([
      true,
      expect.arrayContaining(['not-repeated']),
    ]);
  });

  test.runIf(hasUserNamespaces())('needs neither root nor a compiler', full, async () => {
    const bin = join(project.elsewhere, 'bin');
    const tmp = join(project.elsewhere, 'tmp');
    for (const folder of [bin, tmp]) mkdirSync(folder);
    for (const name of ['cc', 'gcc', 'clang'])
      writeFileSync(join(bin, name), '#!/bin/sh\nexit 127\n', { mode: 0o755 });
    const PATH = [bin, dirname(process.execPath), '/usr/bin', '/bin'].join(delimiter);
    const env = { PATH, TMPDIR: tmp, XDG_CACHE_HOME: join(project.elsewhere, 'cache') };
    const args = [...asUser.slice(1), process.execPath, launcher, 'explore'];
    const { exitCode, all } = await execa(asUser[0]!, args, {
      cwd: project.folder,
      env,
      reject: false,
      all: true,
    });
    expect(exitCode, all).toBe(1);
    expect(all).toContain('book and book');
  });
});

test.runIf(docker)('in containers, it finds the race and passes the fix', full, async () => {
  using context = await ownProject([]);
  cpSync('test/fixtures/seats', context.folder, { recursive: true });
  await installLocked('test/fixtures/basic-drivers', context.folder, builtPackage);
  const api = `dsp-test-seats:${process.pid}`;
  const input = `FROM ${serviceImage}\nWORKDIR /app\nCOPY . .\n`;
  await execa('docker', ['build', '--tag', api, '--file', '-', context.folder], { input });
  onTestFinished(async () => void (await execa('docker', ['rmi', api])));
  const images = Object.entries({
    ...imagesForTests,
    api,
    db: process.env['DSP_TEST_POSTGRES_IMAGE'],
  })
    .map(([name, image]) => (image ? ` --image ${name}=${image}` : ''))
    .join('');
  expect(await expectStatus(1, `explore --runtime docker${images}`)).toContain('book and book');
  await expectStatus(0, `explore --runtime docker${images} --option mode=fixed`);
  expect(await leftInDocker(docker!, project.folder)).toEqual([]);
});
