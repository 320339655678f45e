/** The short result, which the other end-to-end tests turn off with `DSP_DETAILS`. */
import { beforeEach, expect, test } from 'vitest';
import { dsp, isolatedFolder } from '../support/dsp.ts';

let folder: string;
beforeEach(() => {
  const isolated = isolatedFolder();
  folder = isolated.folder;
  return isolated.remove;
});

const sweep = (flags = '') =>
  dsp(`sweep --runtime sim --nodes 3 --depth first --seed 1 --rate 20 --out ${folder}${flags}`, {
    DSP_DETAILS: 'false',
  });

test('a pass has a table and at most 20 lines, its log names each step once, and dsp show has the steps', async () => {
  const { exitCode, stdout, stderr } = await sweep();
  expect(exitCode, stderr).toBe(0);
  const table = /^ {2}steps passed .*\n {2}leader .*\n {2}follower .*\n {2}cluster .*\n/m;
  expect(stdout).toMatch(table);
  expect(stdout.replace(table, '').split('\n').length).toBeLessThanOrEqual(20);
  expect(stdout).toMatch(/^ {2}outage +the longest was [\d.]+ s /m);
  expect(stdout).toMatch(/^valid: /);
  expect(stdout).toMatch(/^ {2}test more +the default --depth runs \d+ more steps$/m);
  expect(stderr.match(/ · kill:leader$/gm)).toHaveLength(1);
  expect(stdout).not.toContain('✓');
  expect((await dsp(`show ${folder}/latest`)).stdout).toContain('✓');
});

test('a failure has at most 40 lines, and opens with its finding', async () => {
  const { exitCode, stdout } = await sweep(' --bug leader-and-followers/stale-leader-reads');
  expect(exitCode).toBe(1);
  expect(stdout.split('\n').length).toBeLessThanOrEqual(40);
  expect(stdout).toMatch(/^invalid \(safety\): in step \S+, stale read/);
});
