/** A mistake of a user's ends a run with its own words, and is no verdict about the system. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { readHistory } from '../../src/store/read-history.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder, recordOf } from '../support/dsp.ts';

let out: string;
beforeEach(() => void (out = freshFolder()));
afterEach(() => rmSync(out, { recursive: true, force: true }));

async function run(...flags: readonly string[]) {
  const config = ['--config', 'test/fixtures/configs/mistakes.config.ts'];
  const bounds = '--ready-timeout-ms 8000 --recovery-bound-seconds 8 --quiet-seconds 0'.split(' ');
  const told = ['--nemesis', 'none', '--time-limit', '1', '--json', '--quiet', '--out', out];
  const { exitCode, stdout, stderr } = await dsp(['test', ...config, ...bounds, ...told, ...flags]);
  expect(stdout, stderr).not.toBe('');
  expect(recordOf(out)).toBeUndefined();
  const verdict = JSON.parse(stdout) as VerdictFile;
  return { exitCode, verdict, history: readHistory(join(out, 'latest')) };
}

const withMistake = (mistake: string, ...flags: readonly string[]) =>
  run('--option', `mistake=${mistake}`, ...flags);

describe('a mistake of the user is quoted, and is no verdict about the system', () => {
  test('an option that the server does not know, in the words of the server', async () => {
    const { exitCode, verdict } = await withMistake('flag');
    expect(exitCode, verdict.summary).toBe(69);
    expect(verdict).toMatchObject({
      verdict: 'error',
      error:
        'node n1 exited during startup: exit code 1, after logging "FATAL: unknown option --foo"',
    });
  });

  test('a program that is not installed, at once', async () => {
    const { exitCode, verdict } = await withMistake('program');
    expect(exitCode, verdict.summary).toBe(69);
    expect(verdict.error).toBe('no-such-db: not found: is it installed and on PATH?');
  });

  test('a wrong password, in the words of the client, with what was tried on disk', async () => {
    const { exitCode, verdict, history } = await withMistake('password');
    expect(exitCode, verdict.summary).toBe(69);
    expect(verdict.error).toMatch(/^password authentication failed for user "kv": no operation/);
    expect(verdict.errorHint).toMatch(/^thrown at test\/fixtures\/configs\/mistakes.config.ts:\d+/);
    const tried = [...history.entries].filter(({ type }) => type === 'fail');
    expect(tried.length).toBeGreaterThan(1);
  });

  test.each([
    ['throwing-status', /is not valid JSON: ready or status threw this for node n\d/],
    ['foreign-leader', /^status of foreign-leader says that n1 follows "pod-n1", and the nodes/],
    ['wrong-field', /^status of wrong-field named no leader for 8 s, though clients are served$/],
    ['never-settled', /^settled of never-settled was false for 8 s, though all nodes follow n1/],
  ])('%s', async (system, sentence) => {
    const { exitCode, verdict } = await run('--system', system, '--nodes', '2');
    expect(exitCode, verdict.summary).toBe(69);
    expect(verdict.error).toMatch(sentence);
  });
});

describe('a run goes on', () => {
  test('where all is well, without a note', async () => {
    const { exitCode, verdict } = await withMistake('none');
    expect(exitCode, verdict.summary).toBe(0);
    expect(verdict.findings).toEqual([]);
  });

  test('where clients get in at one node only', async () => {
    const { verdict } = await withMistake('standbys', '--nodes', '2', '--concurrency', '2');
    expect(verdict.error).toBeUndefined();
    expect(verdict.counts.ok).toBeGreaterThan(1);
  });

  test.each([
    ['promise', /^test\/fixtures.*mistakes.config.ts:\d+ left an error uncaught: connection term/],
    ['socket', /^a client left an error uncaught: connect ECONNREFUSED/],
  ])('where a driver leaves an error behind (%s), which is noted once', async (mistake, note) => {
    const { exitCode, verdict } = await withMistake(mistake);
    expect(exitCode, verdict.summary).toBe(0);
    const [finding, ...more] = verdict.findings;
    expect(finding).toMatchObject({ kind: 'note', type: 'uncaught-error' });
    expect(finding!.summary).toMatch(note);
    expect(more).toEqual([]);
    expect(readFileSync(join(out, 'latest', 'dsp.log'), 'utf8')).toContain('uncaught error of');
  });
});
