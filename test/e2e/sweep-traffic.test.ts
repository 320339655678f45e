/** Partitions follow the traffic that a run sees, and the run says what it has not cut. */
import { rmSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { dsp, freshFolder } from '../support/dsp.ts';

const out = freshFolder();
afterAll(() => rmSync(out, { recursive: true, force: true }));

const run = (folder: string, flags: string) =>
  dsp(`test --config ${folder}/dsp.config.ts --seed 1 --rate 30 --out ${out} ${flags}`);

const leased = 'bench/verdicts/programs/leased';
const slowFaults = 'kill,power-loss,pause,slow-disk,clock,slow-link,flaky-link,crash-point';

test.each([
  ['', 2, /^unknown.*no partition was tested: no node connected to another/],
  ['--nodes 1', 0, /^valid/],
  [`--option sweep.skip=${slowFaults},partition`, 0, /^valid/],
])('a sweep of nodes that never talk, with "%s", exits with %i', async (flags, status, text) => {
  const skip = flags.includes('skip') ? '' : `--option sweep.skip=${slowFaults}`;
  const all = ['--nemesis sweep', skip, flags].filter(Boolean).join(' ');
  const { exitCode, stdout } = await run('test/fixtures/unjoined', all);
  expect(stdout).toMatch(text);
  expect(exitCode).toBe(status);
});

const onlyStep = (id: string): string => `--nemesis sweep --option sweep.only=partition:node:${id}`;

test('a sweep lists the links that carried traffic and were not cut', async () => {
  const ofLeader = await run(leased, onlyStep('one-from-coordinator'));
  expect(ofLeader.stdout).toMatch(/^valid: 2 of 2 steps passed/);
  expect(ofLeader.stdout).toMatch(/cut 2 links that carried traffic: node-\d→coordinator/);
  const ofAll = await run(leased, onlyStep('all-from-coordinator'));
  expect(ofAll.stdout).toMatch(/^valid: 2 of 2 steps passed/);
  expect(ofAll.stdout).not.toContain('carried traffic');
});

test('the first random partition cuts a leader from its coordinator', async () => {
  const flags = '--nemesis partition --time-limit 9 --calm-seconds 2-2 --fault-seconds 6-6';
  expect((await run(leased, flags)).stdout).toMatch(/^valid/);
  const broken = await run(leased, `${flags} --option bug=reads-without-lease`);
  expect(broken.stdout).toMatch(/^invalid \(safety\)/);
});

test("a custom fault named new-address replaces dsp's step", async () => {
  const config = 'test/fixtures/unjoined/own-fault.config.ts';
  const { stderr } = await dsp(`test --config ${config} --nemesis sweep --dry-run`);
  expect(stderr).toMatch(/^ {2}new-address /m);
  expect(stderr).toContain('unresolved-name:minority');
  expect(stderr).not.toContain('new-address:follower');
});
