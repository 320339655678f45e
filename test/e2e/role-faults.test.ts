/** Faults, checks, campaigns and shrinking for a system with roles, in virtual time. */
import { globSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { readCampaign } from '../../src/campaign/campaign-folder.ts';
import { makeReport } from '../../src/report/make-report.ts';
import { readRun } from '../../src/report/read-run.ts';
import { dsp, freshFolder } from '../support/dsp.ts';

const out = freshFolder();
afterAll(() => rmSync(out, { recursive: true }));

const config = join(import.meta.dirname, '../fixtures/role-faults/dsp.config.ts');
const common = ['--config', config, '--out', out];
const small = '--runtime sim --seed 1 --rate 20'.split(' ');

async function run(flags: string) {
  const withLimit = flags.includes('--time-limit') ? flags : `${flags} --time-limit 12`;
  const args = [
    'test',
    ...common,
    ...small,
    '--nodes',
    '3',
    '--no-shrink',
    ...withLimit.split(' '),
  ];
  const { stdout, stderr, exitCode } = await dsp(args);
  const folder = /report +(\S+)\/report\.html/.exec(stdout)?.[1];
  const report = folder === undefined ? undefined : makeReport(await readRun(folder));
  return { stdout, stderr, exitCode, folder: folder!, report, faults: report?.faults ?? [] };
}

const distinct = (values: readonly unknown[]): unknown[] => [...new Set(values.flat())];
const often = '--fault-seconds 0.5,1 --calm-seconds 0.3,0.5';

describe('a correct service', () => {
  test('is valid although its only database is down for longer than it may stall', async () => {
    const { exitCode, report, faults } = await run(
      '--nemesis kill --option kill.target=db --fault-seconds 6,7',
    );
    expect(exitCode).toBe(0);
    expect(distinct(faults.map(({ nodes }) => nodes))).toEqual(['db']);
    expect(report!.title.particulars).toContain('db, payments, 3 locks, 3 api');
    expect(report!.roles!.map(({ name }) => name)).toEqual(['db', 'payments', 'locks', 'api']);
  });

  test('has faults only at links and disks in use, and none at a role with faults: false', async () => {
    const { exitCode, faults } = await run(`--nemesis partition,slow-link,slow-disk ${often}`);
    expect(exitCode).toBe(0);
    const ofLinks = faults.filter(({ family }) => family !== 'slow-disk');
    expect(distinct(ofLinks.map(({ outcome }) => outcome))).toEqual(['installed']);
    expect(JSON.stringify(faults)).not.toMatch(/payments|migrate|clients→db/);
    const disks = faults.filter(({ family }) => family === 'slow-disk');
    expect(distinct(disks.map(({ nodes }) => nodes))).toEqual(['db']);
  });

  test('has only the named instance cut from its database', async () => {
    const { exitCode, faults, folder } = await run(
      '--nemesis partition --option partition.groups=api-1/db --fault-seconds 6,7',
    );
    expect(exitCode).toBe(0);
    expect(distinct(faults.map(({ cut }) => cut))).toEqual(['api-1 | db']);
    const failed = readFileSync(join(folder, 'history.jsonl'), 'utf8')
      .split('\n')
      .filter((line) => line.includes('status 503'))
      .map((line) => (JSON.parse(line) as { node: string }).node);
    expect(distinct(failed)).toEqual(['api-1']);
  });

  test('has its leader found within the role that has one', async () => {
    const { stdout, faults } = await run('--nemesis pause --option pause.target=leader');
    // The service never uses this role, so the pauses prove nothing.
    expect(stdout).toMatch(/^unknown \(vacuous\): [^]*no other role exchanged traffic with locks/);
    expect(distinct(faults.map(({ label }) => label))).toEqual(['locks:leader, locks-2']);
  });
});

describe('a broken service', () => {
  const killDb = '--nemesis kill --option kill.target=db --fault-seconds 1,1';

  test('is caught if one instance never reconnects', async () => {
    const { stdout, exitCode } = await run(`${killDb} --option mode=never-reconnects`);
    expect(stdout).toMatch(/^invalid \(liveness\): 2 of 6 clients did not recover[^]* at api-2/);
    expect(exitCode).toBe(1);
  });

  test('is caught if it stalls long after its database is back', async () => {
    const { stdout } = await run(
      `${killDb} --option mode=slow-reconnect --calm-seconds 8,8 --time-limit 18`,
    );
    expect(stdout).toMatch(/^invalid \(liveness\): no operation succeeded for .* though db /);
  });

  test('replays byte for byte, and shrinks to one instance', async () => {
    const { stdout, folder } = await run(
      '--nemesis partition --option partition.target=db --option mode=hasty --time-limit 5 --option partition.mode=disconnect',
    );
    expect(stdout).toMatch(/^invalid \(safety\): /);
    const replayed = await dsp(['replay', folder, ...common]);
    expect(replayed.stdout).toContain('the same byte for byte');
    const shrunk = await dsp(['shrink', folder, ...common]);
    const report = makeReport(
      await readRun(/report +(\S+)\/report\.html/.exec(shrunk.stdout)![1]!),
    );
    expect(report.verdict.word).toBe('invalid');
    expect(report.title.particulars).toContain('db, payments, 3 locks, api');
  });
});

test('an unknown role is refused before anything starts', async () => {
  const { stderr, exitCode, report } = await run('--nemesis kill --option kill.target=dbb');
  expect(stderr).toMatch(/option kill.target: dbb is not known\n +hint: did you mean db\?/);
  expect([exitCode, report]).toEqual([64, undefined]);
});

test.each([
  ['role-faults', [3, 4, 5, 6, 7]],
  ['roles', undefined],
])('a campaign of %s varies the nodes among %j', async (fixture, nodes) => {
  const own = join(out, fixture);
  const file = join(import.meta.dirname, '../fixtures', fixture, 'dsp.config.ts');
  const flags = [
    '--config',
    file,
    '--out',
    own,
    '--nemesis',
    'kill',
    '--seeds',
    '1',
    '--time-limit',
    '8',
  ];
  const { exitCode } = await dsp(['campaign', ...flags, ...small]);
  expect(exitCode).toBe(0);
  const folder = dirname(globSync(join(own, '*/*/campaign.json'))[0]!);
  expect(readCampaign(folder).cells[0]!.variation?.nodes).toEqual(nodes);
});
