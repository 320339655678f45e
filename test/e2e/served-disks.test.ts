/** Faults of the disk of a server that knows nothing of them: Redis, which syncs its log or not. */
import { globSync, rmSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder, nothingLeft, runningWith } from '../support/dsp.ts';
import { firstViolation } from '../support/find-bug.ts';
import { canServeDisks } from '../support/served-disk.ts';
import { hasProgram } from '../support/needs.ts';

const hasRedis = hasProgram('redis', 'redis-server');

describe.runIf(hasRedis && canServeDisks())('Redis on a disk with faults', () => {
  let out: string;
  beforeEach(() => void (out = freshFolder()));
  afterEach(() => rmSync(out, { recursive: true, force: true }));

  const config = 'test/fixtures/configs/redis-log.config.ts';
  const rhythm = '--calm-seconds 1-2 --fault-seconds 0.5';
  const start = (flags: string, seed = 1) =>
    dsp(`test --config ${config} --out ${out} --json ${rhythm} --seed ${seed} ${flags}`);
  const run = async (flags: string, seed = 1) =>
    JSON.parse((await start(`--time-limit 8 ${flags}`, seed)).stdout) as VerdictFile;

  // The default model may leave zeros at the end of the log, on which Redis refuses to start.
  test('loses what it has not synced in a power failure', async () => {
    const verdict = await firstViolation((seed) =>
      run('--nemesis power-loss --option disk.model=ordered --option fsync=no', seed),
    );
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
    expect(verdict.findings[0]?.type).toBe('lost-element');
  });

  test('loses nothing if it syncs each addition, and its files are kept if asked for', async () => {
    const verdict = await run(
      '--nemesis power-loss --option disk.model=ordered --option fsync=always --keep',
    );
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
    expect(verdict.summary).toContain('only with ordered writes');
    expect(globSync('*/*/nodes/n1/data/appendonlydir/*.aof', { cwd: out })).not.toEqual([]);
  });

  test.each([
    ['linux', 'invalid'],
    ['ordered', 'valid'],
  ])('with disk.model=%s, crashes and errors at its sync are %s', async (model, expected) => {
    const log = 'appendonlydir/appendonly.aof.*.incr.aof';
    const options = `--option disk.model=${model} --option sweep.only=before-sync:${log},fail-sync:${log}`;
    const { stdout } = await dsp(
      `test --config ${config} --out ${out} --json --nemesis sweep --rate 30 ${options}`,
    );
    const { verdict, summary } = JSON.parse(stdout) as VerdictFile;
    expect(verdict, summary).toBe(expected);
  });

  // A failed sync may leave zeros in the log, on which Redis refuses to start. The log has no
  // checksum either, so Redis would load a flipped digit as another element.
  test.each([
    'slow-disk',
    'disk-error --option disk-error.of=write',
    'disk-damage --option disk-damage.files=appendonlydir/*.rdb',
    'disk-full',
  ])('bears %s', async (nemesis) => {
    const verdict = await run(`--nemesis ${nemesis} --option fsync=always`);
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
  });

  test('leaves no process and no disk behind if the controller is killed', async () => {
    const running = start('--nemesis power-loss --time-limit 60');
    const record = await runningWith(out, 6);
    running.kill('SIGKILL');
    await running;
    await nothingLeft(record);
    expect(globSync('*/*/nodes/*/data', { cwd: out })).toEqual([]);
  });
});
