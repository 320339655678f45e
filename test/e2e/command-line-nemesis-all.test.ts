/** `dsp test --nemesis all`. */
import { beforeEach, expect, test } from 'vitest';
import type { Plan } from '../../src/core/model/plan.ts';
import { dsp, isolatedFolder } from '../support/dsp.ts';

let folder: string;
beforeEach(() => {
  const isolated = isolatedFolder();
  folder = isolated.folder;
  return isolated.remove;
});

const all = '--runtime sim --nemesis all --seed 1';

test('it plans the cells of a campaign', async () => {
  const plans = JSON.parse((await dsp(`test ${all} --dry-run`)).stdout) as Plan[];
  const campaign = await dsp(`campaign ${all} --dry-run`);
  const { cells } = JSON.parse(campaign.stdout) as { cells: { plan: Plan }[] };
  expect(plans.map(({ nemeses }) => nemeses)).toEqual(cells.map(({ plan }) => plan.nemeses));
  expect(plans.map(({ nemeses }) => nemeses)).toContainEqual(['kill']);
});

test('with --workload all, each workload has its own runs', async () => {
  const plans = JSON.parse((await dsp(`test ${all} --workload all --dry-run`)).stdout) as Plan[];
  const killed = plans.filter(({ nemeses }) => nemeses.join() === 'kill');
  expect(killed.map(({ workload }) => workload)).toEqual(
    expect.arrayContaining(['register', 'set']),
  );
});

test('it makes a run for each plan, with a row that names its nemesis', async () => {
  const flags = `${all} --nodes 3 --time-limit 10`;
  const { length } = JSON.parse((await dsp(`test ${flags} --dry-run`)).stdout) as Plan[];
  const { stdout } = await dsp(`test ${flags} --out ${folder}`);
  expect(stdout).toMatch(new RegExp(`^${length} runs: `, 'm'));
  expect(stdout).toMatch(/^valid · seed 1 · .*register-power-loss/m);
});

test('a violation in one of the runs fails the command', async () => {
  const { exitCode, stdout } = await dsp(
    `test ${all} --bug quorum/half-is-enough --until-fail --no-shrink --out ${folder}`,
  );
  expect(stdout).toMatch(/^invalid \(safety\)/m);
  expect(exitCode).toBe(1);
});
