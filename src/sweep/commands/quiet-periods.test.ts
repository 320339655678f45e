import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test, vi } from 'vitest';
import { QuietPeriods } from './quiet-periods.ts';

function open(): QuietPeriods {
  const folder = mkdtempSync(join(tmpdir(), 'dsp quiet-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return new QuietPeriods(folder);
}

test('a request waits while it is postponed, and its period begins when it is granted', async () => {
  using quiet = open();
  quiet.isPostponed = true;
  const call = execa(quiet.program, ['600']);
  await vi.waitUntil(() => quiet.isAwaited, { timeout: 20_000 });
  expect(quiet.secondsLeft).toBe(0);
  quiet.isPostponed = false;
  await call;
  expect(quiet.secondsLeft).toBeGreaterThan(500);
});

test('a shorter request does not end a longer period', async () => {
  using quiet = open();
  await execa(quiet.program, ['600']);
  await execa(quiet.program, ['0.5']);
  expect(quiet.secondsLeft).toBeGreaterThan(500);
});

test.for(['', 'soon', '../1'])('the duration "%s" is refused', async (seconds) => {
  using quiet = open();
  expect((await execa(quiet.program, [seconds], { reject: false })).exitCode).toBe(64);
});
