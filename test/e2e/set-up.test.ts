/** A system that has to be set up before clients can use it. */
import { rmSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder } from '../support/dsp.ts';

let out: string;
beforeEach(() => void (out = freshFolder()));
afterEach(() => rmSync(out, { recursive: true, force: true }));

const run = (...args: readonly string[]) =>
  dsp(['test', '--config', 'test/fixtures/configs/set-up.config.ts', '--out', out, ...args]);

test('a cluster is set up once, and keeps that when its nodes are restarted', async () => {
  const { stdout, stderr, exitCode } = await run(
    ...'--nemesis kill --calm-seconds 1 --time-limit 4 --json'.split(' '),
  );
  expect(exitCode, stdout + stderr).toBe(0);
  const { counts } = JSON.parse(stdout) as VerdictFile;
  expect(counts.faultsInstalled).toBeGreaterThan(0);
});

test('one that cannot be set up is an error of the environment that begins with the cause', async () => {
  const { stderr, exitCode } = await run(
    '--option',
    'schema=',
    '--quiet',
    '--ready-timeout-ms',
    '10000',
  );
  expect(stderr).toMatch(/^error: "a schema needs a name" was thrown by setUp of store$/m);
  expect(exitCode).toBe(69);
});

test('one whose nodes still do not answer afterwards is another, with what they said', async () => {
  const bounds = ['--ready-timeout-ms', '10000', '--recovery-bound-seconds', '10'];
  const { stderr, exitCode } = await run('--option', 'schema=none', '--quiet', ...bounds);
  expect(stderr).toMatch(/^error: no schema: node n1 gave no status within 10 s of its set-up$/m);
  expect(exitCode).toBe(69);
});
