/** `--nemesis restart` on a server that drains, drops its work, or ignores SIGTERM. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Entry } from '../../src/core/history/entry.ts';
import { shutdownsIn } from '../../src/core/faults/restarts.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder } from '../support/dsp.ts';

const full = { tags: 'full' };

let out: string;
beforeEach(() => void (out = freshFolder()));
afterEach(() => rmSync(out, { recursive: true, force: true }));

const config = '--config test/fixtures/configs/shutdown.config.ts';

async function run(flags: string) {
  const { stdout, stderr } = await dsp(`test ${config} --seed 1 --no-shrink --out ${out} ${flags}`);
  expect(stdout, stderr).not.toBe('');
  const read = (file: string) => readFileSync(join(out, 'latest', file), 'utf8');
  const verdict = JSON.parse(read('verdict.json')) as VerdictFile;
  const lines = read('history.jsonl').trim().split('\n').slice(1);
  const shutdowns = shutdownsIn(lines.map((line) => JSON.parse(line) as Entry));
  expect(shutdowns).not.toEqual([]);
  expect(verdict.findings.map(({ type }) => type)).not.toContain('unexpected-exit');
  return { stdout, verdict, shutdowns };
}

const simulated = (mode: string) =>
  run(`--runtime sim --time-limit 10 --option at-sigterm=${mode}`);

test('a server that drains ends by itself, breaks no request and loses nothing', async () => {
  const { stdout, verdict } = await simulated('drain');
  expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
  expect(stdout).toMatch(
    /\d restarts interrupted no request; shutdowns: \d ended with exit code 0 within \d+ ms/,
  );
});

test('a server that drops acknowledged work is invalid, and dsp check counts the same', async () => {
  const { stdout, verdict } = await simulated('drop');
  expect(verdict).toMatchObject({ verdict: 'invalid', kind: 'safety' });
  const [note] =
    /\d restarts interrupted \d+ requests; shutdowns: \d ended with exit code 3/.exec(stdout) ?? [];
  expect(note, stdout).toBeDefined();
  expect((await dsp(`check ${join(out, 'latest')}`)).stdout).toContain(note);
});

test('a server that ignores the signal is killed after the grace period', async () => {
  const { verdict, shutdowns } = await simulated('ignore --option restart.grace=2');
  expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
  const killed = { endedBy: 'grace-period', how: 'SIGKILL', tookMs: 2000, listenedMs: 2000 };
  for (const shutdown of shutdowns) expect(shutdown).toMatchObject(killed);
});

const real = '--time-limit 3 --calm-seconds 0.5 --option';

test.each([
  ['at-sigterm=drop --option restart.grace=30', { endedBy: 'itself', how: 'exit code 3' }],
  ['at-sigterm=ignore --option restart.grace=0.3', { endedBy: 'grace-period', how: 'SIGKILL' }],
  // As in a container, only the shell gets the signal.
  ['shell=yes --option restart.grace=30', { endedBy: 'itself', how: 'SIGTERM', orphans: 1 }],
])('as a process with %s it ends so: %j', full, async (flags, ending) => {
  const { shutdowns } = await run(`${real} ${flags}`);
  expect(shutdowns[0]).toMatchObject({ signal: 'SIGTERM', ...ending });
});
