/** The steps of the nemeses replica-lag and expired-lease, on real databases. */
import { cpSync } from 'node:fs';
import { beforeEach, describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { hasDatabases } from '../support/database-project.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const full = { tags: 'full' };
const replicated = '--system replicated --workload notes';
const locked = '--system locked --workload counters';

let project: OwnProject;
beforeEach(async () => {
  project = await ownProject(['pg', 'redis']);
  cpSync('test/fixtures/stalls', project.folder, { recursive: true });
  return () => project[Symbol.dispose]();
});

async function stepOf(id: string, flags: string, status: number) {
  const args = `test --quiet --json --no-shrink ${flags}`.split(' ');
  const { exitCode, stdout, stderr } = await project.dsp(...args);
  expect(exitCode, stderr + stdout).toBe(status);
  const { sweep, findings } = JSON.parse(stdout) as VerdictFile;
  expect(findings.map(({ type }) => type)).not.toContain('link-not-read');
  return sweep!.find((step) => step.id === id);
}

describe.runIf(hasDatabases())('a sweep', () => {
  test.each([
    ['lag:db-replica', replicated, 'replica'],
    ['lease:api:cache', locked, 'lease'],
  ])(
    'finds a bug in the step %s, which the correct service passes',
    full,
    async (id, system, bug) => {
      const flags = `${system} --option sweep.only=${id}`;
      expect(await stepOf(id, `${flags} --option bug=${bug}`, 1)).toMatchObject({
        outcome: 'violation',
      });
      expect(await stepOf(id, flags, 0)).toMatchObject({ outcome: 'passed' });
    },
  );

  test('lists a lease as not tried in the simulator', full, async () => {
    const skipped = 'restart,pause,lost-reply,error-reply,slow-link,reset,kill:db,kill:cache';
    const flags = `${locked} --runtime sim --option sweep.skip=${skipped}`;
    expect(await stepOf('lease:api:cache', flags, 0)).toMatchObject({ outcome: 'not-tried' });
  });
});

test.runIf(hasDatabases())(
  'dsp explore reads from a standby, and says that it never lags',
  full,
  async () => {
    const { exitCode, stdout, stderr } = await project.dsp('explore', ...replicated.split(' '));
    expect(exitCode, stderr + stdout).toBe(0);
    expect(stdout).toContain('stale reads from db-replica');
  },
);

test('the simulator refuses a standby', full, async () => {
  const { exitCode, stderr } = await project.dsp(
    'test',
    ...`${replicated} --runtime sim`.split(' '),
  );
  expect([exitCode, stderr]).toEqual([
    64,
    expect.stringContaining("db-replica is a database's replica"),
  ]);
});
