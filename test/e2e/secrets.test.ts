/** Planted secrets reach neither the terminal nor the results, and verdicts stay the same. */
import { globSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { publicImages } from '../../src/runtimes/docker/images.ts';
import { dockerForTests, imagesForTests } from '../support/docker.ts';
import { dsp, isolatedFolder } from '../support/dsp.ts';

const full = { tags: 'full' };

const docker = await dockerForTests();
const config = '--config test/fixtures/secrets/dsp.config.mjs';

let out: string;
beforeEach(() => {
  const { folder, remove } = isolatedFolder();
  out = join(folder, 'results');
  return remove;
});

async function run(command: string, status: number): Promise<string> {
  const { stdout, stderr, exitCode } = await dsp(`${command} ${config}`, { DSP_OUT: out });
  expect(stdout + stderr).not.toContain('CANARY');
  expect(exitCode, stdout + stderr).toBe(status);
  return stdout + stderr;
}

function filesWith(text: string): string[] {
  const files = globSync(`${out}/**`).filter((path) => statSync(path).isFile());
  const found = files.filter((path) => readFileSync(path, 'utf8').includes(text));
  return [...new Set(found.map((path) => basename(path)))];
}

test('a simulated run, its replay, its regression test and a campaign have no secret', async () => {
  await run('test --shrink', 1);
  expect(await run(`replay ${out}/latest`, 1)).toContain('the same byte for byte');
  await run(`shrink ${out}/latest`, 1);
  await run('campaign --seeds 1', 1);
  expect(filesWith('CANARY')).toEqual([]);
  expect(filesWith('[secret-')).toEqual(
    expect.arrayContaining(['report.html', 'shrunk.json', 'regression.test.ts', 'stderr.log']),
  );
});

test.for(['process', 'docker'])('a run under %s has no secret', async (runtime, { skip }) => {
  skip(runtime === 'docker' && docker === undefined);
  const image = `--image api=${imagesForTests['base'] ?? publicImages.base}`;
  await run(`test --runtime ${runtime} --concurrency 4 ${image}`, 1);
  expect(filesWith('CANARY')).toEqual([]);
  expect(filesWith('[secret-')).toEqual(expect.arrayContaining(['history.jsonl', 'stdout.log']));
});

test('results that a checker only compares are redacted', full, async () => {
  await run('test --workload unique', 0);
  expect(filesWith('CANARY')).toEqual([]);
});

test(
  'results on which the verdict depends stay in the history alone, with a warning',
  full,
  async () => {
    expect(await run('test --workload spelling --no-shrink', 1)).toContain(
      'secrets stay in history.jsonl',
    );
    expect(filesWith('CANARY')).toEqual(['history.jsonl']);
    expect((await dsp(`check ${out}/latest ${config}`)).exitCode).toBe(1);
  },
);
