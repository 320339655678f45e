/** `dsp campaign --coverage`, of a user's server and of a demo system. */
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { rolldown } from 'rolldown';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { CampaignSummary } from '../../src/campaign/summary.ts';
import { noHostsFile } from '../../src/runtimes/process/hosts-file.ts';
import { dockerForTests } from '../support/docker.ts';
import { type LedgerProject, ledgerProject, serviceImage } from '../support/ledger-project.ts';
import { isAvailable } from '../support/needs.ts';

let project: LedgerProject;
beforeEach(async () => void (project = await ledgerProject()));
afterEach(() => {
  vi.unstubAllEnvs();
  project[Symbol.dispose]();
});

const hasProcesses = isAvailable('namespaces', noHostsFile());
const docker = await dockerForTests();

async function covered(command: string) {
  const { exitCode, stdout, stderr } = await project.run(`campaign ${command}`);
  expect(exitCode, stdout + stderr).toBe(0);
  const summary = JSON.parse(project.read('results/campaigns/*/summary.json')) as CampaignSummary;
  const coverage = summary.coverage!;
  return { stdout, coverage, missed: coverage.notEntered.map((it) => `${it.kind} ${it.place}`) };
}

const flags = '--coverage --seed 1 --option fixed=1';
const neverEntered = [
  'error handler server.mjs:33',
  'branch server.mjs:18',
  'branch server.mjs:23',
];

for (const [runtime, isPossible] of [
  ['sim', true],
  ['process', hasProcesses],
  ['docker', docker !== undefined],
] as const)
  test.runIf(isPossible)(`under ${runtime} it lists exactly what no run entered`, async () => {
    if (runtime === 'docker') vi.stubEnv('SERVICE_IMAGE', serviceImage);
    const { missed } = await covered(`${flags} --runtime ${runtime} --nemesis failpoint --seeds 1`);
    expect(missed).toEqual(neverEntered);
    const lcov = project.read('results/campaigns/*/coverage/lcov.info');
    expect(lcov.match(/^SF:.*/gm)).toEqual(['SF:server.mjs']);
    expect(lcov).toMatch(/^DA:19,[1-9]/m);
    expect(project.read('results/campaigns/*/coverage/index.html')).toContain('server.mjs');
    expect(project.read('results/campaigns/*/rows.jsonl')).not.toContain('"coverage"');
  });

test('it grows with the run that enters a catch, and is the same from shards', async () => {
  const matrix = `${flags} --runtime sim --nemesis none --nemesis failpoint --seeds 2`;
  const whole = await covered(matrix);
  expect(whole.coverage.growth.map(({ runs }) => runs)).toEqual([1, 2]);
  rmSync(join(project.folder, 'results'), { recursive: true });
  for (const shard of ['1/2', '2/2'])
    await project.run(`campaign ${matrix} --shard ${shard} --out shards`);
  expect((await covered('--merge shards')).coverage).toEqual(whole.coverage);
  expect((await covered('--resume latest')).coverage).toEqual(whole.coverage);
});

test('without the failpoint its catch is listed', async () => {
  const { missed, stdout } = await covered(`${flags} --runtime sim --nemesis none --seeds 1`);
  expect(missed).toContain('error handler server.mjs:17');
  expect(stdout).toMatch(/error handlers that no run entered:\n +server.mjs:17 {2}} catch {/);
});

for (const runtime of hasProcesses ? ['sim', 'process'] : ['sim'])
  test(`under ${runtime} a compiled server is reported by its source map`, async () => {
    mkdirSync(join(project.folder, 'dist'));
    const input = join(project.folder, 'server.mjs');
    await using build = await rolldown({ input, platform: 'node', external: /^dsp-harness/ });
    await build.write({ file: join(project.folder, 'dist/main.js'), sourcemap: true });
    vi.stubEnv('SERVER', 'node dist/main.js');
    const { missed } = await covered(`${flags} --runtime ${runtime} --nemesis failpoint --seeds 1`);
    expect(missed).toEqual(neverEntered);
  });

test('a demo system is reported by its sources, without its planted bugs', async () => {
  const { coverage, missed } = await covered(
    '--coverage --runtime sim --system paxos --workload register --nemesis kill --seeds 1 --seed 1 --time-limit 5',
  );
  expect(coverage.statements.entered / coverage.statements.of).toBeGreaterThan(0.6);
  expect(missed.some((each) => each.includes(' nodes/patterns/paxos/'))).toBe(true);
  expect(missed.filter((each) => /bugs\.ts|gossip|dist\//.test(each))).toEqual([]);
});
