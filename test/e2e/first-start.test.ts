/** Crashes in the first start of a real server, with and without a start script. */
import { globSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder, launcher } from '../support/dsp.ts';
import { hasProgram } from '../support/needs.ts';
import { canServeDisks } from '../support/served-disk.ts';

const cwd = join(import.meta.dirname, '../../bench/verdicts/programs/identity');
const step = 'first-start+before-write:identity';

let out: string;
beforeEach(() => void (out = freshFolder()));
afterEach(() => rmSync(out, { recursive: true, force: true }));

async function sweep(status: number, ...options: string[]): Promise<VerdictFile> {
  const command = `test --nemesis sweep --rate 30 --seed 1 --json --out ${out}`.split(' ');
  const args = [launcher, ...command, ...options.flatMap((option) => ['--option', option])];
  const { exitCode, stdout, stderr } = await execa(process.execPath, args, { cwd, reject: false });
  expect(exitCode, stderr + stdout.slice(0, 2000)).toBe(status);
  return JSON.parse(stdout) as VerdictFile;
}

describe.runIf(canServeDisks() && hasProgram('perl', 'perl'))('the first start', () => {
  test('an empty identity file that stops the server is a violation, also for dsp check', async () => {
    const { summary, sweep: steps } = await sweep(1, 'bug=written-in-place', `sweep.only=${step}`);
    expect(steps).toMatchObject([{ id: 'calm' }, { id: step, outcome: 'violation' }]);
    const [plan] = globSync(join(out, '*/2*/plan.json'));
    const { stdout } = await dsp(['check', join(plan!, '..'), '--json']);
    expect(JSON.parse(stdout)).toMatchObject([{ verdict: 'invalid', summary }]);
  });

  test('the same failure is a warning if a script uses the folder too', async () => {
    const verdict = await sweep(0, 'bug=written-in-place', 'start=script', `sweep.only=${step}`);
    expect(verdict.sweep![1]).toMatchObject({ id: step, outcome: 'warning' });
  });

  test('a call of the script is not a point, although the server inherits its pid', async () => {
    const verdict = await sweep(2, 'start=script', 'sweep.only=first-start+before-write:settings');
    expect(verdict.summary).toContain('no server was seen to make this call');
  });
});
