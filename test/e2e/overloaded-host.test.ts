/** A system is not blamed for what the host may have caused; a dead one on a quiet host is. */
import { rmSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder } from '../support/dsp.ts';

let out: string;
beforeEach(() => void (out = freshFolder()));
afterEach(() => rmSync(out, { recursive: true, force: true }));

async function runOn(host: string): Promise<VerdictFile> {
  const config = ['--config', 'test/fixtures/configs/overload.config.ts', '--out', out];
  const short = '--nemesis none --time-limit 3 --recovery-bound-seconds 6 --json --quiet';
  const { stdout, stderr } = await dsp([
    'test',
    ...config,
    ...short.split(' '),
    '--option',
    `host=${host}`,
  ]);
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout) as VerdictFile;
}

test('clients that never recover on an overloaded host leave the verdict open', async () => {
  const verdict = await runOn('busy');
  expect(verdict, verdict.summary).toMatchObject({ verdict: 'unknown', reason: 'undecided' });
  expect(verdict.summary).toMatch(/did not recover.*the host was overloaded.*use fewer clients/);
});

test('a client that blocks the thread is named instead of the host', async () => {
  const verdict = await runOn('blocked');
  expect(verdict, verdict.summary).toMatchObject({ verdict: 'unknown', reason: 'undecided' });
  expect(verdict.summary).toMatch(/did not recover.*thread was blocked.*execSync/);
  expect(verdict.summary).not.toContain('overloaded');
});

test('no recovery on a quiet host is a violation of liveness', async () => {
  const verdict = await runOn('quiet');
  expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'liveness' });
});
