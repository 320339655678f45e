/** Runs whose containers have another monotonic clock than dsp, as with Docker Desktop. */
import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dockerForTests } from '../support/docker.ts';
import { freshFolder } from '../support/dsp.ts';
import { isAvailable } from '../support/needs.ts';

const launcher = join(import.meta.dirname, '../../bin/dsp.js');
const docker = await dockerForTests();
const hasTimeNamespaces = isAvailable(
  'namespaces',
  spawnSync('unshare', ['--time', '--fork', 'true']).status === 0
    ? undefined
    : 'unshare --time fails',
);

/** Runs gossip with dsp's clock `seconds` ahead of Docker's, and returns `news-reach-all`. */
async function spreadOfNews(seconds: number, ...flags: readonly string[]) {
  const out = freshFolder();
  onTestFinished(() => rmSync(out, { recursive: true, force: true }));
  const shifted = ['--time', `--monotonic=${seconds}`, '--fork', process.execPath, launcher];
  const run = 'test --system gossip --runtime docker --nemesis partition --time-limit 6 --seed 1';
  const { exitCode, stderr } = await execa(
    'unshare',
    [...shifted, ...run.split(' '), '--out', out, ...flags],
    { reject: false, stdin: 'ignore', env: { DSP_QUIET_SECONDS: '9' } },
  );
  expect(exitCode, stderr).toBeLessThan(2);
  const { checks } = JSON.parse(
    readFileSync(join(out, 'latest/verdict.json'), 'utf8'),
  ) as VerdictFile;
  return checks.find(({ checker }) => checker === 'news-reach-all')!;
}

describe.runIf(docker !== undefined && hasTimeNamespaces)('with another clock in Docker', () => {
  test.each([100_000, -30])('the rounds after healing are judged: %d s', async (seconds) => {
    expect(await spreadOfNews(seconds)).toMatchObject({
      verdict: { verdict: 'valid' },
      summary: expect.stringMatching(/^all nodes knew in \d+ rounds/),
    });
  });

  test('news that never arrive are a violation', async () => {
    const bug = ['--bug', 'gossip-dissemination/fixed-neighbour'];
    const halves = ['--option', 'partition.shape=halves', '--option', 'partition.mode=disconnect'];
    // A node that gets no reply within a round draws new partners, and the halves really converge.
    // So the rounds are slow, and there is no time for a second partition with other halves.
    const slowRounds = ['--option', 'round-ms=350'];
    const onePartition = ['--fault-seconds', '5', '--calm-seconds', '1'];
    const check = await spreadOfNews(100_000, ...bug, ...halves, ...slowRounds, ...onePartition);
    expect(check.verdict.verdict).toBe('invalid');
  });
});
