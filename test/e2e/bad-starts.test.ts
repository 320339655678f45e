/**
 * Runs that cannot start: each says in one sentence why, with the right exit status, and leaves
 * nothing running. This file runs alone, because a cluster that does not settle on a busy host is
 * rightly `unknown`.
 */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder, recordOf } from '../support/dsp.ts';

let out: string;
beforeAll(() => void (out = freshFolder()));
afterAll(() => rmSync(out, { recursive: true, force: true }));

describe('a run that cannot start', () => {
  test.each([
    ['a Toxiproxy that is not there', ['--toxiproxy', '/nowhere/server'], /\/nowhere\/server/],
    ['a Toxiproxy that is none', ['--toxiproxy', '/bin/false'], /\/bin\/false/],
    [
      'nodes that are not ready in time',
      ['--ready-timeout-ms', '1'],
      /did not respond within 1 ms/,
    ],
  ])('%s', async (_, args, sentence) => {
    const { exitCode, stdout, stderr } = await dsp(['test', ...args, '--out', out, '--json', '-q']);
    expect(exitCode, stderr).toBe(69);
    const verdict = JSON.parse(stdout) as VerdictFile;
    expect(verdict).toMatchObject({ verdict: 'error', errorCode: 'environment' });
    expect(verdict.error).toMatch(sentence);
    expect(stderr).toContain(verdict.error);
    expect(stderr).not.toMatch(/^\s+at /m);
    expect(recordOf(out)).toBeUndefined();
    const written = readFileSync(join(out, 'latest', 'verdict.json'), 'utf8');
    expect(JSON.parse(written)).toEqual(verdict);
  });
});

describe('a cluster of servers that never has a leader', () => {
  const run = async (...flags: readonly string[]) => {
    const config = ['--config', 'test/fixtures/configs/leaderless.config.ts'];
    const bounds = ['--ready-timeout-ms', '3000', '--recovery-bound-seconds', '3'];
    const told = ['--out', out, '--json', '--quiet'];
    const { exitCode, stdout } = await dsp(['test', ...config, ...bounds, ...flags, ...told]);
    return { exitCode, verdict: JSON.parse(stdout) as VerdictFile };
  };

  test('has failed liveness where all of them run and answer', async () => {
    const { exitCode, verdict } = await run();
    expect(exitCode, verdict.summary).toBe(1);
    expect(verdict).toMatchObject({
      verdict: 'invalid',
      kind: 'liveness',
      summary:
        'the cluster did not settle within 3 s of its start, without any fault: n1, n2, n3 followed no leader',
    });
    const checked = await dsp(['check', 'latest', '--out', out]);
    expect(checked.stdout).toContain(verdict.summary);
    expect(checked.exitCode).toBe(1);
  });

  test('has not been started where one of them ends', async () => {
    const { exitCode, verdict } = await run('--option', 'crash=yes');
    expect(exitCode, verdict.summary).toBe(69);
    expect(verdict.error).toMatch(
      /^node n1 exited during startup: exit code 1, after logging ".*no seed node"$/,
    );
    expect((await dsp(['check', 'latest', '--out', out])).exitCode).toBe(2);
  });
});
