/** The clusters that a sweep starts by itself. They need room, so this file runs alone. */
import { globSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { readRecords } from '../../src/runtimes/leftovers/run-record.ts';
import { readVerdict } from '../../src/store/read-run.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder, nothingLeft } from '../support/dsp.ts';
import { canServeDisks } from '../support/served-disk.ts';

const sweep = 'sweep --config test/fixtures/parallel/dsp.config.ts --rate 50 --seed 1';
const twoJobs = { DSP_JOBS_MAX: '2' };

const verdictIn = (out: string): VerdictFile => readVerdict(join(out, 'latest'));
const runsIn = (out: string): string[] => globSync('store-*/*', { cwd: out });

describe.runIf(canServeDisks())('without --jobs', { timeout: 600_000 }, () => {
  test('two clusters share the steps, and neither can be left out', async () => {
    const out = freshFolder();
    const { exitCode, stdout, stderr } = await dsp(`${sweep} --out ${out}`, twoJobs);
    expect(exitCode, stderr + stdout).toBe(0);
    expect(stderr).toContain('note: up to 2 clusters ran at once');
    expect(runsIn(out)).toHaveLength(1);
    const { sweep: steps, summary } = verdictIn(out);
    const passed = steps!.filter(({ outcome }) => outcome === 'passed').map(({ id }) => id);
    expect(passed).toEqual(expect.arrayContaining(['kill:all', 'surge+kill:all', 'storm:all']));
    expect(passed.filter((id) => id.startsWith('first-start'))).not.toEqual([]);

    const check = `check ${out}/latest --config test/fixtures/parallel/dsp.config.ts --json`;
    expect(JSON.parse((await dsp(check)).stdout)).toMatchObject([{ verdict: 'valid', summary }]);
    rmSync(join(out, 'latest/clusters'), { recursive: true });
    expect((await dsp(check)).exitCode).toBe(2);
  });

  test('a violation fails the sweep', async () => {
    const out = freshFolder();
    const { exitCode } = await dsp(`${sweep} --option habit=forgets --out ${out}`, twoJobs);
    expect(exitCode).toBe(1);
    expect(verdictIn(out)).toMatchObject({ verdict: 'invalid', interrupted: false });
  });

  test('a node that cannot start is an error, which names a log that exists', async () => {
    const flags = `--option habit=throws-at-start --out ${freshFolder()} --json`;
    const { exitCode, stdout, stderr } = await dsp(`${sweep} ${flags}`, twoJobs);
    expect(exitCode).toBe(69);
    expect(stderr).not.toContain('starting again');
    const [log] = /\S+stderr\.log/.exec((JSON.parse(stdout) as VerdictFile).errorHint!)!;
    expect(readFileSync(log, 'utf8')).toContain('cannot start');
  });

  test('a cluster that writes to a real file stays alone, and the sweep says so', async () => {
    const flags = `--option folder=${freshFolder()} --time-limit 20 --out ${freshFolder()}`;
    const { exitCode, stderr } = await dsp(`${sweep} ${flags}`, { ...twoJobs, REAL_FILES: '1' });
    expect(stderr).toMatch(/note: one cluster ran at a time: n1 writes to .*journal/);
    expect(stderr).not.toContain('job 2');
    expect(exitCode).toBe(2);
  });

  test('if the client needs a file of its node, the sweep starts again with real files', async () => {
    const env = { ...twoJobs, TOKEN_FILE: join(freshFolder(), 'token') };
    const out = freshFolder();
    const { stderr } = await dsp(`${sweep} --time-limit 20 --out ${out}`, env);
    expect(stderr).toContain('starting again with one cluster: the cluster did not start');
    expect(verdictIn(out).sweep).toContainEqual(
      expect.objectContaining({ id: 'calm', outcome: 'passed' }),
    );
  });

  test.each(['SIGINT', 'SIGKILL'] as const)('nothing is left after %s', async (signal) => {
    const out = freshFolder();
    const child = dsp(`${sweep} --out ${out}`, twoJobs);
    const started = () =>
      readRecords().filter(
        ({ folder, groups }) => folder.startsWith(out) && groups.some(({ what }) => what === 'n1'),
      );
    await vi.waitUntil(() => started().length === 2, { timeout: 200_000 });
    const records = started();
    child.kill(signal);
    expect((await child).exitCode).toBe(signal === 'SIGINT' ? 130 : undefined);
    await Promise.all(records.map(nothingLeft));
  });
});
