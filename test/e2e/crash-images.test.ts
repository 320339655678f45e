/** A sweep saves the crash states of running nodes, and tries each as a plain folder. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { hasRedis, startRedis } from '../support/queue.ts';
import { canServeDisks } from '../support/served-disk.ts';

const programs = 'bench/verdicts/programs';
const recording = 'crash-images:load';
const otherFaults =
  'pause,slow-disk,clock,slow-link,flaky-link,lost-reply,kill-again,storm,first-start,disk-full,failed-call,hung-call';
const full = { tags: 'full' };

async function sweep(
  flags: string,
  program = 'imaged-log',
): Promise<VerdictFile & { folder: string }> {
  const out = freshFolder();
  const command = `sweep --config ${programs}/${program}/dsp.config.ts --depth first --seed 1 --json`;
  const { stdout } = await dsp(`${command} --out ${out} ${flags}`);
  return { ...(JSON.parse(stdout) as VerdictFile), folder: join(out, 'latest') };
}

const whyUntested = ({ sweep: rows }: VerdictFile): string | undefined =>
  rows!.find(({ id }) => id === 'crash-images')?.why;

const durabilityOf = ({ promises }: VerdictFile) =>
  promises!.find(({ name }) => name === 'durability');

describe.runIf(canServeDisks())('the control of power losses', { timeout: 300_000 }, () => {
  const survived = 'n1 kept a write that was on none of the disks';

  test('makes a whole sweep unknown, also in shards and in dsp check', full, async () => {
    vi.stubEnv('BUG', 'no-sync');
    onTestFinished(() => void vi.unstubAllEnvs());
    const run = await sweep(`--jobs 2 --skip ${otherFaults},crash-point`, 'side-copies');
    expect(run, run.summary).toMatchObject({ verdict: 'unknown', reason: 'vacuous' });
    expect(run.summary).toContain(survived);
    expect(durabilityOf(run)).toMatchObject({ status: 'not-tested' });
    expect((await dsp(`check ${run.folder}`)).exitCode).toBe(2);
  });

  test('leaves the credit of a store that only writes a copy elsewhere', full, async () => {
    const run = await sweep('--only power-loss:all', 'side-copies');
    expect(durabilityOf(run)).toMatchObject({ status: 'held' });
    expect(run.sweep!.map(({ id }) => id)).toEqual(['calm', 'power-loss:all']);
  });

  test('says so if the nodes refuse the older disks, and accuses none', full, async () => {
    const run = await sweep('--only power-loss:all --option outside=count');
    expect(run.verdict, run.summary).toBe('valid');
    expect(durabilityOf(run)).toMatchObject({ status: 'held' });
    expect(run.sweep!.find(({ id }) => id === 'outside-control')?.why).toContain('do not work');
  });
});

describe.runIf(canServeDisks())('crash images', { timeout: 300_000 }, () => {
  test('a correct store passes on each, and --keep keeps its own disk', async () => {
    const run = await sweep(`--only ${recording} --keep`);
    expect(run.verdict, run.summary).toBe('valid');
    expect(run.clusters).toBeUndefined();
    expect(run.sweep!.flatMap(({ states }) => states?.tried ?? [])).toEqual(
      expect.arrayContaining(['data-lost', 'zeros', 'all-kept']),
    );
    const writes = readFileSync(join(run.folder, 'history.jsonl'), 'utf8').match(
      /"type":"ok","f":"write"/g,
    )!;
    const records = readFileSync(join(run.folder, 'nodes/n1/data/log'), 'utf8').split('\n');
    expect(records.length).toBeGreaterThan(writes.length);
  });

  test('a lost write is a finding at its point, which dsp check finds again', async () => {
    const run = await sweep(`--only ${recording} --option bug=replies-first`);
    expect(run, run.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
    const [finding] = run.findings;
    expect(finding).toMatchObject({
      cluster: 2,
      step: expect.stringMatching(/-(write|sync):log$/),
    });
    expect(run.sweep!.find(({ id }) => id === finding!.step)).toMatchObject({
      outcome: 'violation',
      replay: expect.stringContaining(recording),
    });
    expect((await dsp(`check ${run.folder}`)).exitCode).toBe(1);
  });

  test('the script of a kept image shows the bug without dsp', full, async () => {
    const bug = 'rename-before-sync';
    const flags = `--system snapshots --only ${recording} --recovery-bound-seconds 3`;
    const run = await sweep(`${flags} --option bug=${bug}`, 'durability');
    const { kept } = run.findings[0]!.disks!.faults[0]!.nodes[0]!;
    const script = join(run.folder, `${(kept as { folder: string }).folder}.sh`);
    const { stderr } = await execa('sh', [script], {
      env: { BUG: bug },
      reject: false,
      timeout: 30_000,
    });
    expect(stderr).toContain('store.snap is corrupt');
  });

  test('a store that notices an older disk is not accused, and crashes live', full, async () => {
    const run = await sweep(
      `--option outside=count --skip ${otherFaults} --recovery-bound-seconds 5`,
    );
    expect(run.verdict, run.summary).toBe('valid');
    expect(whyUntested(run)).toContain('may keep state elsewhere');
    const crashes = run.sweep!.filter(({ states }) => states !== undefined);
    expect(crashes).toMatchObject([{ cluster: 2, outcome: 'passed' }]);
  });

  test('images without the data do not pass a broken store', full, async () => {
    const run = await sweep(`--only ${recording} --option outside=data --option bug=replies-first`);
    expect(run.verdict, run.summary).toBe('unknown');
    expect(whyUntested(run)).toBeDefined();
    expect(run.sweepPoints).toBeUndefined();
  });

  test('a failed image of one job fails the merged sweep', full, async () => {
    const run = await sweep(`--only ${recording},pause:all --jobs 2 --option bug=keeps-debris`);
    expect(run, run.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
    expect(run.clusters).toHaveLength(3);
  });

  test.runIf(hasRedis)("a worker's failed image fails the sweep", full, async () => {
    await using queue = await startRedis();
    const worker = dsp(`worker --config ${programs}/imaged-log/dsp.config.ts --queue ${queue.url}`);
    onTestFinished(() => void worker.kill('SIGKILL'));
    const division = `--queue ${queue.url} --shards 2`;
    const run = await sweep(`--only ${recording},pause:all ${division} --option bug=keeps-debris`);
    expect(run, run.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
    expect(run.clusters).toHaveLength(3);
  });
});
