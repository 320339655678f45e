/** `dsp sweep` and the flags that select its steps. */
import { readFileSync, rmSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { dsp, freshFolder } from '../support/dsp.ts';

test('plans the same run as dsp test --nemesis sweep', async () => {
  const sweep = await dsp('sweep --only kill:all --only pause:all --skip clock --seed 1 --dry-run');
  const options = '--option sweep.only=kill:all,pause:all --option sweep.skip=clock';
  const long = await dsp(`test --nemesis sweep ${options} --seed 1 --dry-run`);
  expect(JSON.parse(sweep.stdout)).toEqual(JSON.parse(long.stdout));
});

test('replaces the configured nemesis, and keeps the configured skips', async () => {
  const configured = { DSP_NEMESIS: 'kill', DSP_OPTION: 'sweep.skip=power-loss' };
  const { stdout } = await dsp('sweep --skip pause --dry-run', configured);
  expect(JSON.parse(stdout)).toMatchObject({
    nemeses: ['sweep'],
    options: { 'sweep.skip': 'power-loss,pause' },
  });
});

test('--list prints the steps on stdout', async () => {
  const { stdout, exitCode } = await dsp('sweep --list --skip pause');
  expect(exitCode).toBe(0);
  expect(stdout).toMatch(/^ +kill:leader /m);
  expect(stdout).not.toMatch(/^ +pause:leader /m);
});

test('runs the named step, which is a case in junit.xml', async () => {
  const out = freshFolder();
  onTestFinished(() => rmSync(out, { recursive: true, force: true }));
  const { stdout } = await dsp(
    `sweep --only kill:leader --runtime sim --nodes 3 --rate 30 --seed 1 --out ${out}`,
  );
  expect(stdout).toMatch(/^valid: 2 of 2 steps passed \(1 without a fault\);/);
  expect(readFileSync(`${out}/latest/junit.xml`, 'utf8')).toContain('name="step kill:leader"');
});
