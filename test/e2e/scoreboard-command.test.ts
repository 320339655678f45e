/** `npm run bench:verdicts` as a process: its exit status, and resuming after Ctrl-C. */
import { globSync } from 'node:fs';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { readResults, saveResult } from '../../bench/verdicts/results.ts';
import { freshFolder } from '../support/dsp.ts';

test('an interrupted board resumes, and fails on a saved wrong verdict', async () => {
  const out = freshFolder();
  const args = 'bench/verdicts/main.ts race-report --deciding --only twin --seeds 2'.split(' ');
  const board = () =>
    execa(process.execPath, [...args, '--out', out], { reject: false, detached: true });

  const interrupted = board();
  const secondHistory = () => globSync('runs/*.seed-2/*/*/history.jsonl', { cwd: out });
  await expect.poll(secondHistory, { timeout: 120_000 }).not.toEqual([]);
  // A terminal signals the whole process group.
  process.kill(-interrupted.pid!, 'SIGINT');
  expect((await interrupted).exitCode).toBe(130);
  const saved = readResults(out);
  expect(saved).toMatchObject([{ seed: 1, outcome: 'passed' }]);

  expect((await board()).exitCode).toBe(0);
  expect(readResults(out)).toMatchObject([saved[0], { seed: 2, outcome: 'passed' }]);

  saveResult(out, { ...saved[0]!, outcome: 'accused' });
  const { exitCode, stdout } = await board();
  expect(stdout).toContain('unexpected: race-report');
  expect(exitCode).toBe(1);
});

test('a twin that several pairs share runs once, also when the board is resumed', async () => {
  const out = freshFolder();
  const flags = [...'--deciding --only twin --seeds 1 --jobs 2 --out'.split(' '), out];
  const args = ['bench/verdicts/main.ts', ...flags, 'commits-unmatched', 'keeps-conflicts'];
  await execa(process.execPath, args);
  await execa(process.execPath, [...args, 'votes-by-length']);
  const shared = { outcome: 'passed', run: 'commits-unmatched.twin.deciding.seed-1' };
  expect(readResults(out)).toMatchObject([shared, shared, shared]);
});
