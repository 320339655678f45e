/** Violations that are reported while clients still work. `main-job.test.ts` has the valid twin. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { readHistory } from '../../src/store/read-history.ts';
import { readVerdict } from '../../src/store/read-run.ts';
import { dsp, freshFolder } from '../support/dsp.ts';

let out: string;
beforeEach(() => void (out = freshFolder()));
afterEach(() => rmSync(out, { recursive: true, force: true }));

const run = (...args: readonly string[]) =>
  dsp(['test', '--stop-on-violation', '--seed', '1', '--out', out, ...args]);

const marks = () =>
  [...readHistory(join(out, 'latest')).entries]
    .filter(({ process }) => process === 'phase')
    .map(({ f }) => f);

describe('dsp test --stop-on-violation', () => {
  test('ends the load at a violation, and goes on to the verdict', async () => {
    const config = 'test/fixtures/configs/replicas.config.ts';
    const cut = ['--nemesis', 'partition', '--option', 'partition.shape=leader-alone'];
    const long = ['--config', config, '--workload', 'register', '--time-limit', '300'];
    const { stderr, exitCode } = await run(...long, ...cut);
    expect(stderr).toMatch(/^violation after \d+ s: .*; ending the load$/m);
    expect(exitCode, stderr).toBe(1);
    expect(marks()).toEqual(
      expect.arrayContaining(['load', 'violation-seen', 'heal', 'final-reads', 'done']),
    );
    const { interrupted, durationSeconds } = readVerdict(join(out, 'latest'));
    expect(interrupted).toBe(false);
    expect(durationSeconds.run).toBeLessThan(300);
  });
});
