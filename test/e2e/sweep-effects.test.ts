/** What a sweep finds with actions alone, on real databases. */
import { cpSync, readFileSync } from 'node:fs';
import { beforeEach, describe, expect, test } from 'vitest';
import type { Entry } from '../../src/core/history/entry.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { hasDatabases } from '../support/database-project.ts';
import { hasNetworks } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const full = { tags: 'full' };

let project: OwnProject;
beforeEach(async () => {
  project = await ownProject(['pg', 'redis']);
  cpSync('test/fixtures/effects', project.folder, { recursive: true });
  return () => project[Symbol.dispose]();
});

async function dsp(command: string, status: number): Promise<VerdictFile> {
  const { exitCode, stdout, stderr } = await project.dsp(...command.split(' '), '--json');
  expect(exitCode, stderr + stdout).toBe(status);
  return JSON.parse(stdout) as VerdictFile;
}

const sweepOf = (system: string, workload: string, step: string): string =>
  `test --quiet --seed 1 --system ${system} --workload ${workload} --option sweep.only=${step}`;

describe.runIf(hasDatabases())('a sweep with actions alone', () => {
  test.each([
    ['dual-write', 'plain', 'orders', 'lost-reply:api:db', /half done.*no row in receipts/],
    ['timer', 'mailing', 'orders', 'calm', /done twice.*2 mails/],
    ['retry', 'paying', 'payments', 'lost-reply:api:bank', /done twice.*POST \/charges/],
    ['cache', 'cached', 'names', 'kill:cache', /stale.*read from cache/],
    ['pool', 'plain', 'orders', 'calm', /pool of api-\d to db is starved/],
  ])(
    'finds the bug %s, and passes without it',
    full,
    async (bug, system, workload, step, cause) => {
      const command = sweepOf(system, workload, step);
      const [found] = (await dsp(`${command} --option bug=${bug}`, 1)).findings;
      expect([found!.step, found!.summary]).toEqual([step, expect.stringMatching(cause)]);
      const checked = await project.dsp('check', 'results/latest');
      expect([checked.exitCode, checked.stdout]).toEqual([
        1,
        expect.stringContaining(found!.summary),
      ]);
      const { findings } = await dsp(command, 0);
      expect(findings.map(({ type }) => type)).toContain('effects-checked');
    },
  );

  test('reads keys after a fault before a burst of writes can repair them', full, async () => {
    await dsp(sweepOf('cached', 'names', 'kill:cache'), 0);
    const history = readFileSync(`${project.folder}/results/latest/history.jsonl`, 'utf8');
    const entries = history
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as Entry);
    // At least five keys are read, at both instances.
    const firstCalls = entries
      .slice(entries.findLastIndex(({ f }) => f === 'sweep-recovered'))
      .filter(({ type }) => type === 'invoke')
      .slice(0, 10);
    expect(firstCalls.map(({ f }) => f)).toEqual(Array(10).fill('name'));
  });

  test('blames the workload for a once that repeats rows itself', full, async () => {
    const { summary } = await dsp(sweepOf('plain', 'wrong-once', 'calm'), 2);
    expect(summary).toMatch(/error in the workload: .*more than once/);
  });

  test('is unknown if no action sends its id', full, async () => {
    const { summary } = await dsp(sweepOf('plain', 'without-id', 'calm'), 2);
    expect(summary).toContain('no action has a usual effect with its id');
  });
});

test.runIf(hasDatabases() && hasNetworks)(
  'lists a broker that it cannot read as not tested, and still checks the database',
  full,
  async () => {
    using shop = await ownProject(['pg', 'ioredis']);
    cpSync('test/fixtures/print-shop', shop.folder, { recursive: true });
    shop.write('case.json', JSON.stringify({ variant: 'fixed', routes: ['relay', 'bind'] }));
    const command = 'test --quiet --nemesis sweep --option sweep.only=calm';
    const { exitCode, stdout, stderr } = await shop.dsp(...command.split(' '));
    expect(exitCode, stderr + stdout).toBe(0);
    expect(stdout).toMatch(/checked +each bind leaves .*a row in bindings.* exactly once/);
    expect(stdout).toMatch(/not tested messages and calls on api → broker/);
  },
);
