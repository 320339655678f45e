/** The shards of a sweep as jobs, as artifacts that are merged, and on the workers of a queue. */
import {
  cpSync,
  existsSync,
  globSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { readRecords } from '../../src/runtimes/leftovers/run-record.ts';
import { readVerdict } from '../../src/store/read-run.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder, nothingLeft } from '../support/dsp.ts';
import { hasRedis, startRedis, until } from '../support/queue.ts';

const config = '--config test/fixtures/parallel/dsp.config.ts';
const sweep = `test ${config} --nemesis sweep --rate 50 --seed 1`;
const twoSteps = `${sweep} --option sweep.only=kill:all,pause:all`;
const full = { tags: 'full' } as const;

const verdictIn = (out: string): VerdictFile => readVerdict(join(out, 'latest'));
const runsIn = (out: string): string[] => globSync('store-*/*', { cwd: out });
const stepsWith = (wanted: string, { sweep: steps = [] }: VerdictFile): string[] =>
  steps.flatMap(({ id, outcome }) => (outcome === wanted ? id : [])).toSorted();

describe('--jobs', { timeout: 300_000 }, () => {
  test('runs every step, and leaves one run', async () => {
    const out = freshFolder();
    const { exitCode, stdout, stderr } = await dsp(
      `${twoSteps} --jobs 2 --keep --json --out ${out}`,
    );
    expect(exitCode, stderr).toBe(0);
    expect(stepsWith('passed', JSON.parse(stdout) as VerdictFile)).toEqual([
      'calm',
      'kill:all',
      'pause:all',
    ]);
    expect(runsIn(out)).toHaveLength(1);
    expect(existsSync(join(out, 'latest/clusters/2/nodes/n1/data'))).toBe(true);
  });

  test('a violation fails the sweep, and is no interruption', full, async () => {
    const out = freshFolder();
    const { exitCode } = await dsp(`${sweep} --jobs 2 --option habit=forgets --out ${out}`);
    expect(exitCode).toBe(1);
    expect(verdictIn(out)).toMatchObject({ verdict: 'invalid', interrupted: false });
    expect(stepsWith('not-run', verdictIn(out))).toContain('storm:all');
  });

  test('clusters with their data at one path each have their own, and leave none', async () => {
    const [data, out] = [freshFolder(), freshFolder()];
    const flags = `--jobs 2 --option folder=${data} --out ${out}`;
    const { exitCode, stdout, stderr } = await dsp(`${twoSteps} ${flags}`);
    expect(exitCode, stdout + stderr).toBe(0);
    expect(globSync('*', { cwd: data })).toEqual([]);
  });

  test.each([
    [
      'an open file',
      '--option folder=FOLDER',
      /n1 writes to .*journal, which the shards would share/,
    ],
    [
      'a file that is seldom open',
      '--option folder=FOLDER --option habit=closes-files',
      /would share/,
    ],
    ['a port', '--option habit=fixed-port --network host', /n1 listens at port 19473/],
  ])('with real files, refuses clusters that share %s', async (_, flags, message) => {
    const out = freshFolder();
    const shared = flags.replace('FOLDER', freshFolder());
    const command = `${twoSteps} --jobs 2 ${shared} --out ${out}`;
    const { exitCode, stderr } = await dsp(command, { REAL_FILES: '1' });
    expect(stderr).toMatch(message);
    expect(exitCode).toBe(64);
    expect(runsIn(out)).toEqual([]);
  });

  test.each(['SIGINT', 'SIGKILL'] as const)('leaves nothing after %s', full, async (signal) => {
    const out = freshFolder();
    const child = dsp(`${sweep} --jobs 2 --out ${out}`);
    const started = () =>
      readRecords().filter(
        ({ folder, groups }) => folder.startsWith(out) && groups.some(({ what }) => what === 'n1'),
      );
    await vi.waitUntil(() => started().length === 2, { timeout: 200_000 });
    const records = started();
    child.kill(signal);
    expect((await child).exitCode).toBe(signal === 'SIGINT' ? 130 : undefined);
    await Promise.all(records.map(nothingLeft));
    expect(globSync('**/nodes/*/data', { cwd: out })).toEqual([]);
  });
});

describe('dsp merge', { ...full, timeout: 300_000 }, () => {
  const artifacts = freshFolder();
  const failed = freshFolder();
  const out = freshFolder();
  const merge = (words: string) => dsp(`merge ${words} --out ${out}`);

  beforeAll(async () => {
    for (const index of [1, 2])
      await dsp(`${twoSteps} --shard ${index}/2 --out ${artifacts}/${index}`);
    // The bug comes from outside the plan, as a rare one does.
    const index = stepsWith('passed', verdictIn(`${artifacts}/1`)).includes('kill:all') ? 1 : 2;
    await dsp(`${twoSteps} --shard ${index}/2 --out ${failed}`, { STORE_HABIT: 'forgets' });
  }, 300_000);

  test('passes all shards, counts a copy once, and changes no input', async () => {
    cpSync(realpathSync(`${artifacts}/1/latest`), `${artifacts}/copy`, { recursive: true });
    const listing = () => globSync(`${artifacts}/**`).map((path) => [path, statSync(path).mtimeMs]);
    const before = listing();
    expect((await merge(artifacts)).exitCode).toBe(0);
    expect(verdictIn(out).clusters).toHaveLength(2);
    expect(globSync('{junit.xml,summary.md,report.html}', { cwd: `${out}/latest` })).toHaveLength(
      3,
    );
    expect(listing()).toEqual(before);
  });

  test('a missing shard is unknown', async () => {
    const { exitCode, stdout } = await merge(`${artifacts}/1`);
    expect(exitCode).toBe(2);
    expect(stdout).toContain('Next: let every shard finish');
    expect(verdictIn(out).summary).toContain('shard 2 of 2 is missing');
  });

  test('a retry hides no violation, not even that of a killed job', async () => {
    expect((await merge(`${artifacts} ${failed}`)).exitCode).toBe(1);
    expect(readFileSync(`${out}/latest/junit.xml`, 'utf8')).toContain('<failure');
    rmSync(`${failed}/latest/verdict.json`);
    expect((await merge(`${failed} ${artifacts}`)).exitCode).toBe(1);
    expect(existsSync(`${failed}/latest/verdict.json`)).toBe(false);
  });

  test('a finished retry replaces an error, and only that', async () => {
    const erred = freshFolder();
    const first = await dsp(`${twoSteps} --shard 2/2 --out ${erred}`, {
      STORE_HABIT: 'throws-at-start',
    });
    expect(first.exitCode).toBe(69);
    const retried = await merge(`${artifacts} ${erred}`);
    expect(retried.stderr).toContain('left out, as it did not finish and ran again');
    expect(retried.exitCode).toBe(0);
    expect((await merge(`${artifacts}/1 ${erred}`)).exitCode).toBe(69);
  });

  test('a damaged verdict is bad data', async () => {
    writeFileSync(`${failed}/latest/verdict.json`, '{');
    expect((await merge(`${artifacts} ${failed}`)).exitCode).toBe(65);
  });
});

describe.runIf(hasRedis)('--queue', { ...full, timeout: 300_000 }, () => {
  test("another worker runs a lost worker's shard", async () => {
    await using server = await startRedis();
    const out = freshFolder();
    const startWorker = () => {
      const worker = dsp(`worker ${config} --queue ${server.url}`);
      onTestFinished(() => void worker.kill('SIGKILL'));
      return worker;
    };
    const coordinator = dsp(
      `${twoSteps} --queue ${server.url} --shards 2 --lost-seconds 10 --out ${out}`,
    );
    const lost = startWorker();
    let log = '';
    lost.stderr.on('data', (chunk: Buffer) => (log += chunk.toString()));
    await until(() => log.includes('shard 1/2 begins'), coordinator);
    lost.kill('SIGKILL');
    void startWorker();
    const { exitCode, stderr } = await coordinator;
    expect(exitCode, stderr).toBe(0);
    expect(stepsWith('passed', verdictIn(out))).toEqual(['calm', 'kill:all', 'pause:all']);
  });
});
