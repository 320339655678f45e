/** What a failed or flaky end-to-end test leaves behind, and how `.ci/run` reports it. */
import { globSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, test } from 'vitest';
import { freshFolder } from '../support/dsp.ts';

const folder = freshFolder();
const temporary = join(folder, 'tmp');
const failures = join(folder, 'failures');
const results = join(folder, 'results.json');
let output: string;

beforeAll(async () => {
  mkdirSync(temporary);
  const config = 'test/fixtures/failing-tests/vitest.config.ts';
  const flags = `--config ${config} --retry=1 --reporter=json --outputFile.json=${results}`;
  const env = { TMPDIR: temporary, OUTER_TMPDIR: temporary, DSP_TEST_FAILURES: failures };
  const args = ['node_modules/vitest/vitest.mjs', 'run', ...flags.split(' ')];
  ({ all: output } = await execa(process.execPath, args, { env, all: true, reject: false }));
});

test('a failed test or hook keeps the folders that it has removed, and a passed test none', () => {
  const logs = globSync('*/tmp/**/*.log', { cwd: failures }).map((path) => basename(path));
  expect(new Set(logs), output).toEqual(new Set(['failing.log', 'flaky.log', 'hook.log']));
});

test('a failed test shows the stderr of its own commands, and where its files are', () => {
  const [report] = /^FAILED: .* > fails\n[^]*?^kept in .*/m.exec(output) ?? [''];
  expect(report, output).toContain('  stderr of failing\n');
  expect(report).not.toContain('stderr of passing');
  const kept = report.split('kept in ').at(-1)!;
  expect(readFileSync(join(kept, 'failure.txt'), 'utf8')).toContain("expected 'wrong'");
  expect(readFileSync(join(kept, 'commands.txt'), 'utf8')).toContain('stderr of failing');
});

test('the private temporary folders are removed', () => {
  expect(readdirSync(temporary).filter((name) => /^t\w{6}$/.test(name))).toEqual([]);
});

test('a test that passes only when repeated is a failure of its own kind', async () => {
  const sum = ['scripts/sum-tests.ts', results];
  const { stdout, exitCode } = await execa(process.execPath, sum, { reject: false });
  expect(stdout).toMatch(/^::: failed, and passed when repeated \(flaky\): \S+ > fails once$/m);
  expect(stdout).toMatch(/^::: failed in every attempt: \S+ > fails$/m);
  expect(stdout).toContain('expected 1 to be 2');
  expect([stdout.split('\n').at(-1), exitCode]).toEqual(['1 passed, 2 failed', 1]);
});
