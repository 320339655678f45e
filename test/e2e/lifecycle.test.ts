/** Slow starts, restart policies and undeclared jobs of Compose services, in the simulator. */
import { rmSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder } from '../support/dsp.ts';

let out: string;
beforeAll(() => void (out = freshFolder()));
afterAll(() => rmSync(out, { recursive: true, force: true }));

const common = '--config test/fixtures/lifecycle/dsp.config.ts --runtime sim --no-shrink --seed 1';
const watched = /exit|crash|loop|job|not-recovered/;
const faults = '--nemesis kill,pause,partition,restart --time-limit 60 --calm-seconds 5-9';

/** The verdict and the findings about exits, or the error of a run that did not start. */
async function outcome(env: Record<string, string>, flags = ''): Promise<string> {
  const { stdout, stderr, exitCode } = await dsp(
    `test ${common} --out ${out} --json ${flags}`.trim(),
    env,
  );
  if (exitCode === 69) return stderr;
  expect(stdout, stderr).toMatch(/"verdict"/);
  const { verdict, findings } = JSON.parse(stdout) as VerdictFile;
  const types = findings.map(({ type }) => type).filter((type) => watched.test(type));
  return [verdict, ...new Set(types.toSorted())].join(' ');
}

test('a crash that the restart policy covers is a warning', async () => {
  expect(await outcome({ API: 'crashes-once:50', RESTART: 'always' })).toMatch(
    /^valid .*restarted-exit$/,
  );
});

test('without a policy it is a violation, and the service is back after healing', async () => {
  expect(await outcome({ API: 'crashes:50', HELPER: 'finishes' })).toBe('invalid unexpected-exit');
});

test.for<[Record<string, string>, RegExp, string?]>([
  [{ API: 'crashes:50', RESTART: 'on-failure:1' }, /^invalid .*restarted-exit unexpected-exit$/],
  [{ API: 'crashes-once:20', RESTART: 'always' }, /^valid .*restarted-exit$/, faults],
  [{ API: 'crashes:20', RESTART: 'always' }, /^invalid .*restart-loop restarted-exit$/, faults],
  [{ API: 'breaks:50', RESTART: 'always' }, /^invalid .*not-recovered restarted-exit$/],
  [{ API: 'fails-once', RESTART: 'always' }, /^valid restarted-exit$/],
  [{ API: 'fails', RESTART: 'always' }, /api exited during startup: exit code 2/],
  [{ API: 'finishes' }, /api exited during startup: exit code 0/],
  [{ HELPER: 'finishes', RESTART: 'on-failure' }, /^valid$/, faults],
  [{ HELPER: 'finishes', RESTART: 'always' }, /^valid restarted-exit$/, faults],
  [{ HELPER: 'finishes:2', RESTART: 'always' }, /^valid restarted-exit$/, '--quiet-seconds 3'],
  [
    { HELPER: 'fails:2', RESTART: 'always' },
    /^invalid restart-loop restarted-exit$/,
    '--quiet-seconds 3',
  ],
  [{ HELPER: 'finishes:4' }, /^valid late-job$/, faults],
  [{ HELPER: 'finishes:6' }, /^invalid unexpected-exit$/, '--nemesis lost-reply'],
  [{ API: 'migrates:40' }, /^valid$/, '--nemesis kill --option kill.target=api'],
  [{ API: 'migrates:40' }, /within 15000 ms/, '--ready-timeout-ms 15000'],
  [{ API: 'serves:40', PERIOD: '30s' }, /^valid$/],
  [{ API: 'serves:40' }, /within 15000 ms/],
])('%j ends with %s', { tags: 'full' }, async ([env, expected, flags]) => {
  expect(await outcome(env, flags)).toMatch(expected);
});
