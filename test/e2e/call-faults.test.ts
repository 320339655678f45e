/** The nemeses that fail or hold a call. The scoreboard has pairs for their steps in a sweep. */
import { rmSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { firstViolation } from '../support/find-bug.ts';
import { canServeDisks } from '../support/served-disk.ts';

describe.runIf(canServeDisks())('a store whose calls fail or hang', () => {
  let out: string;
  beforeEach(() => void (out = freshFolder()));
  afterEach(() => rmSync(out, { recursive: true, force: true }));

  async function run(program: string, flags: string, seed = 1): Promise<VerdictFile> {
    const config = `--config bench/verdicts/programs/${program}/dsp.config.ts`;
    const common = `--out ${out} --json --rate 40 --calm-seconds 1 --seed ${seed}`;
    return JSON.parse((await dsp(`test ${config} ${common} ${flags}`)).stdout) as VerdictFile;
  }

  const briefly = '--fault-seconds 0.5 --time-limit 5';

  test.each(['failed-call', 'hung-call'])('passes %s if it exits at errors', async (nemesis) => {
    const verdict = await run('disk-errors', `--nemesis ${nemesis} ${briefly}`);
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
  });

  test('loses writes if it ignores a failed sync', async () => {
    const nemesis = '--nemesis failed-call --option failed-call.at=sync:log';
    const flags = `${nemesis} --option bug=ignores-failed-sync ${briefly}`;
    const verdict = await firstViolation((seed) => run('disk-errors', flags, seed));
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
    expect(verdict.findings[0]!.story!.join(' ')).toContain('one sync of log failed with EIO');
  });

  test('stalls if its leader keeps the lease', async () => {
    const nemesis = '--nemesis hung-call --option hung-call.target=node:leader';
    const flags = `${nemesis} --option bug=renews-while-stuck --fault-seconds 10 --time-limit 12`;
    const verdict = await firstViolation((seed) => run('leased-journal', flags, seed));
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'liveness' });
  });
});
